namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>
/// Reads from the statuses whether unfinished work advances. A resource also advances with the resources that it waits
/// for, such as a topic with the cluster that is being created. Not thread-safe.
/// </summary>
public sealed class ProgressSigns(ObservedState observed)
{
    private readonly Dictionary<ResourceKey, ProgressSign?> _awaited = [];

    public ProgressSign Of(KubeObject live)
    {
        var sign = OwnSignOf(live);
        foreach (var other in AwaitedBy(live).Select(FindUnfinished).OfType<ProgressSign>())
        {
            sign = sign with
            {
                Fingerprint = $"{sign.Fingerprint}\n{other.Fingerprint}",
                IsLongRunning = sign.IsLongRunning || other.IsLongRunning,
                AllowedWait = sign.AllowedWait + other.AllowedWait,
            };
        }

        return sign;
    }

    private static ProgressSign OwnSignOf(KubeObject live)
    {
        var isCurrent = (live.ObservedGeneration ?? 0) == live.Generation;
        if (!isCurrent || live.FindTrueCondition("Reconciling") is not { } reconciling)
            return ProgressSign.None;

        var step = ReconcileProgress.CurrentStep(live) ?? "";
        var sign = new ProgressSign(step, step) { Pods = reconciling.Details?.Pods };
        // A job reports its progress in the fields of the status, and keeps its message.
        if (reconciling.Reason == ReconcileProgress.JobRunning)
            return sign with { Fingerprint = live.ResourceVersion, IsLongRunning = true };
        if (!ReconcileProgress.IsReconciling(live) || live.IsCondition("Ready", "False"))
            return sign;
        return sign with
        {
            IsLongRunning = true,
            AllowedWait = ResourceKinds.Get(live.Key.Type.Kind).AllowedWaitOf(live),
        };
    }

    private static IEnumerable<ResourceKey> AwaitedBy(KubeObject live) =>
        ResourceKinds
            .Get(live.Key.Type.Kind)
            .TargetsOf(live.Key.Namespace, live.Json)
            .Append(Hold.HolderOf(live))
            .OfType<ResourceKey>();

    private ProgressSign? FindUnfinished(ResourceKey key)
    {
        // The entry exists before the recursion, so a cycle of references ends here.
        if (!_awaited.TryAdd(key, null))
            return _awaited[key];
        if (
            observed.Find(key) is { } live
            && ReportedProgress.Of(live).State is not (ProgressState.Done or ProgressState.Failed)
        )
            _awaited[key] = Of(live);
        return _awaited[key];
    }
}
