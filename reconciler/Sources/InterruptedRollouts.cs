namespace GitOpsKafka.Reconciler.Sources;

/// <summary>Finds the resources with failing pods or paused restarts, whose reason is that of progress. Pure.</summary>
internal static class InterruptedRollouts
{
    /// <summary>With the grace period of an interruption, this is about the default deadline of a node.</summary>
    private static readonly TimeSpan ProvisioningTime = TimeSpan.FromMinutes(8);

    public static HashSet<ResourceKey> Find(IEnumerable<Change> changes, ObservedState observed, DateTimeOffset now)
    {
        var failing =
            from statefulSet in observed.Objects.GetValueOrDefault(ResourceType.StatefulSets, []).Values
            from owner in OwnerReference.AllOf(statefulSet)
            where owner.IsResource
            group statefulSet by ResourceKey.TryOf(owner.Kind, statefulSet.Key.Namespace, owner.Name) into owned
            where owned.Any(item => HasFailingPod(item, observed, now))
            where !owned.Any(item => IsProvisioning(item, observed, now))
            select owned.Key;
        var paused = changes.Where(change => IsPaused(change, observed)).Select(change => change.Key);
        return [.. failing.OfType<ResourceKey>(), .. paused];
    }

    private static bool IsPaused(Change change, ObservedState observed) =>
        change
            .Effects.OfType<IPausableEffect>()
            .Any(effect => effect.IsPausedBy(observed.Find(ResourceKinds.ObjectOf(change.Key))));

    /// <summary>A pod can wait minutes for a machine, a volume or its image, and others fail without it.</summary>
    private static bool IsProvisioning(KubeObject statefulSet, ObservedState observed, DateTimeOffset now) =>
        StatefulSetMembers
            .PodsOf(statefulSet)
            .Select(observed.Find)
            .Any(pod =>
                pod is { Status.Phase: "Pending" }
                && now - pod.At("metadata", "creationTimestamp")?.GetDateTimeOffset() < ProvisioningTime
            );

    /// <summary>A pod that stays missing while no other is starting was denied, for example by a quota.</summary>
    private static bool HasFailingPod(KubeObject statefulSet, ObservedState observed, DateTimeOffset now)
    {
        var pods = StatefulSetMembers.PodsOf(statefulSet).Select(observed.Find).ToList();
        return pods.Exists(pod => PodProblems.Find(pod, observed, now) is not null)
            || (pods.Contains(null) && pods.TrueForAll(pod => pod?.IsConditionTrue("Ready") != false));
    }
}
