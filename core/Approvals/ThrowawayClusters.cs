namespace GitOpsKafka.Core.Approvals;

/// <summary>Reads <c>spec.allowDataLoss</c>, the standing approval of a cluster. Pure.</summary>
public static class ThrowawayClusters
{
    internal const string Description =
        "If true, removing the cluster or its topics from Git, and settings that delete records, need no approval. "
        + "Use it only for throwaway clusters. Setting it on a cluster with records, or on an external cluster, needs an approval itself.";

    internal const string Field = "allowDataLoss";

    /// <summary>
    /// Returns whether a worker has applied the field. An edit with kubectl is live before it is approved.
    /// </summary>
    public static bool AllowsLoss(KubeObject? live)
    {
        if (!IsSetIn(live))
            return false;
        return UnmanagedResources.IsUnmanaged(live!)
            ? IsSetIn(UnmanagedResources.LastApplied(live!))
            : FieldOwners.ManagersOf(live!, $"spec.{Field}").IsEmpty;
    }

    /// <summary>Returns whether the field waives the approvals of a resource. Those of a user protect access.</summary>
    public static bool AppliesTo(ResourceKey resource) =>
        ResourceKinds.Get(resource.Kind).OverwriteRisk != RiskClass.AccessLoss;

    internal static bool IsSetIn(KubeObject? cluster) => cluster?.At("spec", Field)?.ValueKind == JsonValueKind.True;

    internal static IEnumerable<Hazard> Rate(bool allowedLoss, bool allowsLoss) =>
        allowsLoss && !allowedLoss
            ? [Hazard.Loss($"{Field}, which turns off the approvals", Approval.OfSetting(Field, "true"))]
            : [];
}
