using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Records Kubernetes events for <c>kubectl describe</c>. They expire after an hour and may be lost; the audit log is
/// the durable record. Source: https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/event-v1/.
/// </summary>
internal sealed class KubernetesEventRecorder(
    IKubernetesApi kubernetes,
    TimeProvider time,
    WorkerName worker,
    ILogger<KubernetesEventRecorder> logger
)
{
    /// <summary>The API server's limit for the message of an event.</summary>
    private const int MaxMessageLength = 1024;

    /// <param name="involvedObject">
    /// The subject of the event. If it is null, the object does not exist and no event is recorded.
    /// </param>
    public async Task RecordAsync(
        KubeObject? involvedObject,
        string reason,
        string message,
        bool isWarning,
        CancellationToken cancellationToken
    )
    {
        if (involvedObject is null)
            return;
        try
        {
            await kubernetes.CreateAsync(
                KubeObject.Of(ResourceType.Events, BuildEvent(involvedObject, reason, message, isWarning)),
                cancellationToken
            );
        }
        catch (KubernetesApiException exception)
        {
            logger.KubernetesEventFailed(exception, reason);
        }
    }

    private JsonObject BuildEvent(KubeObject involvedObject, string reason, string message, bool isWarning)
    {
        var now = time.GetUtcNow().ToString("yyyy-MM-ddTHH:mm:ssZ");
        return new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Event",
            ["metadata"] = new JsonObject
            {
                ["name"] = "",
                ["generateName"] = $"{involvedObject.Key.Name}.",
                ["namespace"] = involvedObject.Key.Namespace,
            },
            ["involvedObject"] = new JsonObject
            {
                ["apiVersion"] = involvedObject.Key.Type.ApiVersion,
                ["kind"] = involvedObject.Key.Type.Kind,
                ["namespace"] = involvedObject.Key.Namespace,
                ["name"] = involvedObject.Key.Name,
                ["uid"] = involvedObject.Uid,
            },
            ["type"] = isWarning ? "Warning" : "Normal",
            ["reason"] = reason,
            ["message"] = message.Length <= MaxMessageLength ? message : message[..(MaxMessageLength - 1)] + "…",
            ["source"] = new JsonObject { ["component"] = "gitopskafka-worker", ["host"] = worker.Value },
            ["reportingComponent"] = MetadataKeys.Prefix + "worker",
            ["reportingInstance"] = worker.Value,
            ["firstTimestamp"] = now,
            ["lastTimestamp"] = now,
            ["count"] = 1,
        };
    }
}
