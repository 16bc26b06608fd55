using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Volumes;

/// <summary>
/// Applies the reclaim policy of a cluster to its PersistentVolumes, because Kubernetes deletes the PVCs of a namespace
/// without the worker. Pure. See decision 0008.
/// </summary>
public static class RetainedVolumes
{
    private const string Field = "persistentVolumeReclaimPolicy";

    /// <summary>The annotation on a PersistentVolume with the policy that the worker has replaced.</summary>
    private const string FormerPolicy = MetadataKeys.Prefix + "former-reclaim-policy";

    /// <summary>Returns the PVCs of a live cluster's roles that are not being deleted, each with its policy.</summary>
    public static IEnumerable<(KubeObject Claim, ReclaimPolicy Policy)> PoliciesOf(
        KubeObject live,
        ObservedState observed
    ) => ReadableClusters.Contains(live) ? new TeardownObjects(live, observed).FindPolicies() : [];

    /// <summary>Returns the patch that gives a PersistentVolume a policy, or null if nothing must change.</summary>
    /// <param name="policy">Delete only undoes an earlier Retain, so a volume that an administrator retains stays so.</param>
    public static KubeObject? ToPatch(KubeObject volume, ReclaimPolicy policy)
    {
        if (policy == ReclaimPolicy.Delete)
            return volume.Annotation(FormerPolicy) is { } former ? ToPatch(volume, former, former: null) : null;
        return volume.At("spec")?.Text(Field) is { } current and not "Retain"
            ? ToPatch(volume, "Retain", current)
            : null;
    }

    private static KubeObject ToPatch(KubeObject volume, string policy, string? former)
    {
        var json = volume.ToAnnotationPatch(FormerPolicy, former).ToNode();
        json["spec"] = new JsonObject { [Field] = policy };
        return KubeObject.Of(volume.Key.Type, json);
    }
}
