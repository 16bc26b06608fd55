namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Checks the Kubernetes requests of a process against the invariants.</summary>
internal sealed class CheckedKubernetes(
    IKubernetesApi inner,
    WriteInvariants invariants,
    HistoryRecorder recorder,
    string process
) : DelegatingKubernetesApi(inner)
{
    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        // The eviction guard delays evictions until replicas are in sync, and does so without a requested change.
        // The record of an operation reports its wait and its result, also while no change runs.
        // The marks that protect a retained PVC outlast the changes of its resource.
        var isMark =
            desired.Key.Type == ResourceType.PersistentVolumeClaims
            && options.IsMergePatch
            && desired.Label(RestoredClaims.Label) is null
            && desired.At("spec") is null;
        var isEvictionHold = desired.Key.Type == ResourceType.PodDisruptionBudgets && options.IsMergePatch;
        if (!isMark && !isEvictionHold && desired.Key.Type != ResourceType.KafkaOperations)
            invariants.CheckApply(process, desired);
        return base.ApplyAsync(desired, options, cancellationToken);
    }

    public override Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        recorder.Increment("statuses written");
        if (process != "worker")
            recorder.RecordViolation($"the status of {desired.Key} was written by {process}");
        return base.ApplyStatusAsync(desired, options, cancellationToken);
    }

    public override Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken) =>
        invariants.CheckAndDeleteAsync(process, key, uid, () => base.DeleteAsync(key, uid, cancellationToken));

    public override Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken)
    {
        invariants.CheckOrphanDelete(process, key);
        return base.DeleteAndOrphanAsync(key, uid, cancellationToken);
    }

    public override Task<bool> RemoveFinalizerAsync(
        KubeObject live,
        string finalizer,
        CancellationToken cancellationToken
    )
    {
        invariants.CheckFinalizerRemoval(process, live);
        return base.RemoveFinalizerAsync(live, finalizer, cancellationToken);
    }

    public override Task CreateAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        if (desired.Key.Type != ResourceType.Events)
            recorder.RecordViolation($"{desired.Key} was created by {process}");
        return base.CreateAsync(desired, cancellationToken);
    }
}
