namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>Plans the restart of Connect workers, registries and proxies. Pure.</summary>
internal static class StatelessRestarts
{
    /// <summary>
    /// Returns an effect that only describes the restart. Kubernetes itself restarts the pods, highest ordinal first.
    /// </summary>
    /// <param name="outdated">The generated objects that the change writes.</param>
    public static IEnumerable<Effect> Plan(ImmutableArray<ChildDifference> outdated) =>
        from child in outdated
        where child.Desired.Key.Type == ResourceType.StatefulSets
        let reasons = NodeRestarts.ChangedTemplateFields(outdated, child.Desired.Key)
        let current = ReplicasOf(child.Live) ?? 0
        let count = Math.Min(current, ReplicasOf(child.Desired) ?? current)
        where !reasons.IsEmpty && count > 0
        select new ClusterEffect.RestartNodes(
            [.. Enumerable.Range(0, count).Reverse().Select(ordinal => $"{child.Desired.Key.Name}-{ordinal}")],
            reasons
        );

    private static int? ReplicasOf(KubeObject? statefulSet) => statefulSet?.At("spec", "replicas")?.GetInt32();
}
