using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Worker.LogLevels;

/// <summary>
/// Records in the status which pods need new log levels, so that any worker sets them, also after their removal from the
/// spec. It also reports failures. Thread-safe.
/// </summary>
internal sealed class LogLevelRecorder(StatusWriter status, KubernetesEventRecorder events, TimeProvider time)
{
    private readonly MessageDeduplicator _failures = new(time);

    /// <summary>
    /// Records the pods of a change before its manifest is applied. That includes a pod that is starting, because it
    /// reads the previous levels from its file.
    /// </summary>
    /// <returns>Whether the status was written.</returns>
    public async Task<bool> BeginAsync(KubeObject? live, Change? change, CancellationToken cancellationToken)
    {
        var pods = (change?.Effects ?? []).OfType<SetLogLevels>().SelectMany(effect => effect.Pods);
        var added = pods.Where(pod => !pod.IsPending).Select(pod => pod.Pod.Key.Name).ToList();
        if (live is null || added.Count == 0)
            return false;
        await status.WriteRecordAsync(
            live,
            PodLogLevels.PendingField,
            current => PodLogLevels.PendingIn(current).Union(added, StringComparer.Ordinal).ToList(),
            cancellationToken
        );
        return true;
    }

    /// <summary>
    /// Removes the pods that have confirmed their levels from the record. It also removes the deleted pods, whose
    /// successors read the new file.
    /// </summary>
    /// <param name="observed">Includes the pods of the resource.</param>
    public async Task CompleteAsync(
        KubeObject? live,
        IEnumerable<PodLogLevels> confirmed,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (live is null || PodLogLevels.PendingIn(live).Count == 0)
            return;
        var others = observed
            .InNamespace(ResourceType.Pods, live.Key.Namespace)
            .Where(pod => !pod.IsTerminating)
            .Select(pod => pod.Key.Name)
            .Except(confirmed.Select(pod => pod.Pod.Key.Name), StringComparer.Ordinal);
        await status.WriteRecordAsync(
            live,
            PodLogLevels.PendingField,
            current => PodLogLevels.PendingIn(current).Intersect(others, StringComparer.Ordinal).ToList(),
            cancellationToken
        );
    }

    public async Task ReportAsync(KubeObject? owner, ServerApiException failure, CancellationToken cancellationToken)
    {
        if (owner is null || !_failures.IsNew(owner, failure.Message))
            return;
        var message = $"failed to set the log levels; retrying: {failure.Message}";
        await events.RecordAsync(owner, "LogLevelsNotSet", message, isWarning: true, cancellationToken);
    }
}
