namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>
/// A PVC that a node mounts although it lacks the labels of the cluster, because a user created it in advance or
/// restored it. The worker never expands or deletes it. If it has labels that another workload could have set, it needs
/// <see cref="Label"/> before a StatefulSet may mount it. Pure.
/// </summary>
public static class RestoredClaims
{
    /// <summary>The label whose value is the name of the cluster.</summary>
    public const string Label = MetadataKeys.Prefix + "mounted-by";

    /// <summary>The prefixes of the labels that show only which tool applied or restored an object.</summary>
    private static readonly string[] ToolLabels =
    [
        "app.kubernetes.io/instance=",
        "app.kubernetes.io/managed-by=Helm",
        "argocd.argoproj.io/",
        "helm.sh/",
        "helm.toolkit.fluxcd.io/",
        "kustomize.toolkit.fluxcd.io/",
        "velero.io/",
    ];

    public static bool NeedsLabel(KubeObject claim) =>
        claim.Label(MetadataKeys.Cluster) is null
        && claim.Label(Label) is null
        && !OwnerReference.AllOf(claim).Any()
        && !IsUnclaimed(claim);

    /// <param name="pods">All pods of the namespace.</param>
    public static bool MayMount(KubeObject statefulSet, KubeObject claim, IEnumerable<KubeObject> pods)
    {
        var cluster = statefulSet.Label(MetadataKeys.Cluster);
        if (claim.Label(Label) is { } mountedBy)
            return mountedBy == cluster;
        // The completed Job that copied data to the volume no longer uses it.
        return IsUnclaimed(claim)
            && !pods.Any(pod =>
                pod.Label(MetadataKeys.Cluster) != cluster
                && pod.At("status")?.Text("phase") != "Succeeded"
                && StatefulSetMembers.ClaimsOf(pod).Contains(claim.Key)
            );
    }

    public static KubeObject ToPatch(KubeObject claim, string cluster) =>
        claim.ToApplyPatch("metadata", new JsonObject { ["labels"] = new JsonObject { [Label] = cluster } });

    /// <summary>Returns whether a write only sets the label on a PVC that one of the cluster's pods mounts.</summary>
    public static bool IsLabeling(KubeObject desired, KubeObject claim, IEnumerable<KubeObject> pods) =>
        desired.Label(Label) is { } cluster
        && JsonElement.DeepEquals(desired.Json, ToPatch(claim, cluster).Json)
        && pods.Any(pod =>
            pod.Label(MetadataKeys.Cluster) == cluster && StatefulSetMembers.ClaimsOf(pod).Contains(claim.Key)
        );

    /// <summary>A StatefulSet or an operator labels its PVCs, and those labels remain after it is deleted.</summary>
    private static bool IsUnclaimed(KubeObject claim) =>
        !OwnerReference.AllOf(claim).Any()
        && (claim.At("metadata", "labels")?.EnumerateObject().ToList() ?? []).TrueForAll(label =>
            ToolLabels.Any(prefix => $"{label.Name}={label.Value}".StartsWith(prefix, StringComparison.Ordinal))
        );
}
