using GitOpsKafka.Clients.Kubernetes;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Records Kubernetes events for <c>kubectl describe</c>. They expire after an hour and may be lost; the audit log is
/// the durable record.
/// </summary>
internal sealed class KubernetesEventRecorder(
    IKubernetesApi kubernetes,
    TimeProvider time,
    WorkerName worker,
    ILogger<KubernetesEventRecorder> logger
)
{
    private readonly KubernetesEventAuthor _author = new("worker", worker.Value);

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
                _author.Build(involvedObject, reason, message, isWarning, time.GetUtcNow()),
                cancellationToken
            );
        }
        catch (KubernetesApiException exception)
        {
            logger.KubernetesEventFailed(exception, reason);
        }
    }
}
