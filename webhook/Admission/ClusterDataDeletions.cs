using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Requires an approval to delete what a cluster cannot generate again: the PVC of a node (GEN-189), and the Secret with
/// the key of a CA (GEN-190). Pure. See decision 0008.
/// </summary>
internal static class ClusterDataDeletions
{
    /// <param name="request">The deletion of a PVC or a Secret.</param>
    /// <param name="observed">Null if the caches may be stale.</param>
    public static AdmissionDecision Decide(
        ReviewRequest request,
        Requester requester,
        ObservedState? observed,
        DateTimeOffset now
    )
    {
        var metadata = request.OldObject.At("metadata");
        var approval = Approval.Parse(metadata?.At("annotations")?.Text(MetadataKeys.Approve));
        var isSecret = request.Kind == ResourceType.Secrets.Kind;
        // A worker has its own gate.
        if (
            requester == Requester.Worker
            || approval?.Covers(Approval.Deletion, now) == true
            || metadata?.At("labels")?.Text(MetadataKeys.Cluster) is not { } name
            || (
                isSecret
                && Enum.GetValues<CaKind>().All(ca => CertificateSecrets.KeySecretName(name, ca) != request.Name)
            )
        )
            return AdmissionDecision.Allow;

        var (ruleId, resource) = isSecret ? ("GEN-190", "secret") : ("GEN-189", "pvc");
        if (observed is null)
            return ContainerDeletions.DenyUnchecked(ruleId, $"whether {name} needs this {request.Kind}");
        var cluster = ResourceKinds.ObjectOf(ResourceKey.Of(KafkaCluster.KindName, request.Namespace, name));
        var loss = isSecret
            ? FindLossOfKey(metadata, cluster, observed)
            : FindLossOfClaim(request.Name, cluster, observed);
        if (loss is null)
            return AdmissionDecision.Allow;
        return ContainerDeletions.Deny(
            ruleId,
            $"{loss}, or accept the loss with: kubectl -n {request.Namespace} annotate --overwrite {resource} {request.Name} "
                + $"'{MetadataKeys.Approve}={Approval.Suggest(Approval.Deletion, now, current: null)}'"
        );
    }

    private static string? FindLossOfClaim(string claim, ObjectKey cluster, ObservedState observed) =>
        observed.Find(cluster) is { IsTerminating: false } live
        && ClusterLosses.FindNodeOfClaim(live, claim) is { } node
            ? $"this PVC has the data of {node}; to give a node new volumes, see 'gitopskafka docs guides/node-maintenance.md'"
            : null;

    /// <summary>
    /// A teardown gives the key its owners. It must go with them, so that an empty cluster with the same name does not
    /// inherit it.
    /// </summary>
    private static string? FindLossOfKey(JsonElement? metadata, ObjectKey cluster, ObservedState observed)
    {
        var owners = (metadata?.At("ownerReferences")).Items().Select(owner => OwnerReference.Read(owner).Uid).ToList();
        var isNeeded = observed
            .InNamespace(ResourceType.PersistentVolumeClaims, cluster.Namespace)
            .Where(claim => claim.Label(MetadataKeys.Cluster) == cluster.Name)
            .Append(observed.Find(cluster))
            .Any(user => user is { IsTerminating: false } && (owners.Count == 0 || owners.Contains(user.Uid)));
        return isNeeded
            ? $"this Secret has the only key of a CA that the clients of {cluster.Name} rely on; to replace the CA, see "
                + "'gitopskafka docs guides/listeners.md#rotate-a-ca'"
            : null;
    }
}
