using System.Text.Json.Nodes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.LogLevels;

/// <summary>
/// Records on a pod that its log levels are managed, so that any worker resets them after their removal from the spec.
/// It also reports failures. Thread-safe.
/// </summary>
internal sealed class LogLevelRecorder(
    IKubernetesApi kubernetes,
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<LogLevelRecorder> logger
)
{
    /// <summary>The value for a pod that may have any levels.</summary>
    private const string Pending = "pending";

    private readonly MessageDeduplicator _failures = new(time);

    /// <summary>
    /// Marks a pod before its levels are set. A pod that is starting gets the mark too, because it reads the levels
    /// from its file.
    /// </summary>
    public Task BeginAsync(PodLogLevels pod, CancellationToken cancellationToken) =>
        pod.IsRecorded || pod.RecordedHash == Pending
            ? Task.CompletedTask
            : WriteAsync(pod.Pod, Pending, cancellationToken);

    public Task CompleteAsync(PodLogLevels pod, CancellationToken cancellationToken) =>
        pod.IsRecorded ? Task.CompletedTask : WriteAsync(pod.Pod, pod.Hash, cancellationToken);

    public async Task ReportAsync(KubeObject owner, ServerApiException failure, CancellationToken cancellationToken)
    {
        if (!_failures.IsNew(owner, failure.Message))
            return;
        logger.LogLevelsNotSet(failure, ResourceKinds.ResourceOf(owner.Key));
        var message = $"failed to set the log levels; retrying: {failure.Message}";
        await events.RecordAsync(owner, "LogLevelsNotSet", message, isWarning: true, cancellationToken);
    }

    private async Task WriteAsync(KubeObject pod, string? value, CancellationToken cancellationToken)
    {
        var metadata = new JsonObject();
        if (value is not null)
            metadata["annotations"] = new JsonObject { [NodeAnnotations.LogLevels] = value };
        try
        {
            await kubernetes.ApplyAsync(
                pod.ToApplyPatch("metadata", metadata),
                new ApplyOptions(MetadataKeys.LoggingManager),
                cancellationToken
            );
        }
        catch (KubernetesApiException replaced) when (replaced.IsConflict)
        {
            // The pod no longer exists, and the next pass finds its successor.
        }
    }
}
