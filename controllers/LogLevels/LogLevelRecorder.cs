using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rendering;

namespace GitOpsKafka.Controllers.LogLevels;

/// <summary>
/// Records on a pod that its log levels are managed, so that any worker resets them after their removal from the spec.
/// It also reports failures. Thread-safe.
/// </summary>
internal sealed class LogLevelRecorder(IKubernetesApi kubernetes, KubernetesEventRecorder events, TimeProvider time)
{
    /// <summary>The value for a pod that may have any levels.</summary>
    private const string Pending = "pending";

    private readonly MessageDeduplicator _failures = new(time);

    /// <summary>
    /// Marks the pods of a change before its manifest is applied. A pod that is starting gets the mark too, because it
    /// reads the previous levels from its file.
    /// </summary>
    public async Task BeginAsync(Change? change, CancellationToken cancellationToken)
    {
        var pods = (change?.Effects ?? []).OfType<SetLogLevels>().SelectMany(effect => effect.Pods);
        foreach (var pod in pods.Where(pod => pod.RecordedHash != Pending))
            await WriteAsync(pod.Pod, Pending, cancellationToken);
    }

    public Task CompleteAsync(PodLogLevels pod, CancellationToken cancellationToken) =>
        pod.IsRecorded ? Task.CompletedTask : WriteAsync(pod.Pod, pod.Hash, cancellationToken);

    public async Task ReportAsync(KubeObject? owner, ServerApiException failure, CancellationToken cancellationToken)
    {
        if (owner is null || !_failures.IsNew(owner, failure.Message))
            return;
        var message = $"failed to set the log levels; retrying: {failure.Message}";
        await events.RecordAsync(owner, "LogLevelsNotSet", message, isWarning: true, cancellationToken);
    }

    private async Task WriteAsync(KubeObject pod, string? value, CancellationToken cancellationToken)
    {
        try
        {
            var patch = pod.ToAnnotationPatch(NodeAnnotations.LogLevels, value);
            await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
        }
        catch (KubernetesApiException replaced) when (replaced.IsConflict)
        {
            // The pod no longer exists, and the next pass finds its successor.
        }
    }
}
