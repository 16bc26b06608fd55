using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.CrdSchemas;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Guards the objects whose deletion removes their contents without any other check: a namespace with retained or
/// protected PVCs (GEN-187), a CRD with resources (GEN-188), a PVC whose data has no other copy (GEN-189), and the Secret
/// with the key of a CA (GEN-190). Pure. See decision 0008.
/// </summary>
internal static class ContainerDeletions
{
    public static bool IsRequestedBy(ReviewRequest request) =>
        request is { Operation: Operation.Delete, SubResource: "" }
        && (
            IsOfType(request, ResourceType.Namespaces)
            || IsOfType(request, CrdWriter.Definitions)
            || IsOfType(request, ResourceType.PersistentVolumeClaims)
            || IsOfType(request, ResourceType.Secrets)
        );

    /// <param name="observed">Null if the caches may be stale.</param>
    public static AdmissionDecision Decide(
        ReviewRequest request,
        Requester requester,
        ObservedState? observed,
        DateTimeOffset now
    )
    {
        // The namespace controller sends the last deletion of a terminating namespace.
        if (DeletionTimestamp.IsSet(request.OldObject))
            return AdmissionDecision.Allow;
        if (IsOfType(request, ResourceType.Namespaces))
            return DecideNamespace(request.Name, observed);
        if (IsOfType(request, CrdWriter.Definitions))
            return DecideDefinition(request.Name, observed);

        // A worker has its own gate.
        var metadata = request.OldObject.At("metadata");
        if (
            requester == Requester.Worker
            || observed is null
            || Approval.Parse(metadata?.At("annotations")?.Text(MetadataKeys.Approve))?.Covers(Approval.Deletion, now)
                == true
            || metadata?.At("labels")?.Text(MetadataKeys.Cluster) is not { } cluster
        )
            return AdmissionDecision.Allow;
        var (ruleId, resource, loss) = IsOfType(request, ResourceType.Secrets)
            ? ("GEN-190", "secret", FindLossOfSecret(request, cluster, observed))
            : ("GEN-189", "pvc", FindLossOfClaim(request, cluster, observed));
        if (loss is null)
            return AdmissionDecision.Allow;
        return Deny(
            ruleId,
            $"{loss}, or accept the loss with: kubectl -n {request.Namespace} annotate --overwrite {resource} {request.Name} "
                + $"'{MetadataKeys.Approve}={Approval.Suggest(Approval.Deletion, now, current: null)}'"
        );
    }

    /// <summary>Returns the PVCs that a resource retains or protects, or that a deleted resource has left.</summary>
    public static List<ObjectKey> FindRetained(string @namespace, ObservedState observed)
    {
        var disposable =
            from kind in ResourceKinds.All
            from server in observed.InNamespace(kind.Type, @namespace)
            where !DeletionProtection.IsEnabled(server)
            from claim in kind.Deletion.FindDisposableClaims(server, observed)
            select claim.Key;
        return
        [
            .. observed
                .InNamespace(ResourceType.PersistentVolumeClaims, @namespace)
                .Where(claim => !claim.IsTerminating && claim.Label(MetadataKeys.Cluster) is not null)
                .Select(claim => claim.Key)
                .Except(disposable)
                .Order(),
        ];
    }

    private static AdmissionDecision DecideNamespace(string name, ObservedState? observed)
    {
        const string RuleId = "GEN-187";
        if (observed is null)
            return DenyUnchecked(RuleId, "the namespace for retained PVCs");
        // A backup is listed last, and the command for a cluster does not delete it.
        var owners = FindRetained(name, observed)
            .CountBy(claim => observed.Find(claim)!.Label(MetadataKeys.Cluster)!, StringComparer.Ordinal)
            .OrderBy(owner => owner.Key.Contains('.', StringComparison.Ordinal))
            .ToList();
        if (owners.Count == 0)
            return AdmissionDecision.Allow;
        var counts = owners.Select(owner => $"{Print.Count(owner.Value, "retained PVC")} of {owner.Key}");
        return Deny(
            RuleId,
            $"the namespace has {string.Join(" and ", counts)}; to delete the data of {owners[0].Key}, delete that resource and run: "
                + $"kubectl -n {name} delete pvc -l {MetadataKeys.Cluster}={owners[0].Key} --wait=false"
        );
    }

    private static string? FindLossOfClaim(ReviewRequest request, string cluster, ObservedState observed)
    {
        var claim = new ObjectKey(ResourceType.PersistentVolumeClaims, request.Namespace, request.Name);
        var losses =
            from kind in ResourceKinds.All
            let server = observed.Find(new ObjectKey(kind.Type, claim.Namespace, cluster))
            where server is { IsTerminating: false }
            select kind.Deletion.FindLossOfClaim(server, claim, observed);
        return losses.OfType<string>().FirstOrDefault() is { } loss
            ? $"the cluster {cluster} uses this PVC, and {loss}; delete the cluster first"
            : null;
    }

    /// <summary>The retained PVCs of a deleted cluster own its CAs, which the cluster needs when it returns.</summary>
    private static string? FindLossOfSecret(ReviewRequest request, string cluster, ObservedState observed)
    {
        if (Enum.GetValues<CaKind>().All(kind => CertificateSecrets.KeySecretName(cluster, kind) != request.Name))
            return null;
        var users = request
            .OldObject.At("metadata", "ownerReferences")
            .Items()
            .Select(OwnerReference.Read)
            .Where(owner => owner.IsOfType(ResourceType.PersistentVolumeClaims))
            .Select(owner => new ObjectKey(ResourceType.PersistentVolumeClaims, request.Namespace, owner.Name))
            .Prepend(ResourceKinds.ObjectOf(ResourceKey.Of(KafkaCluster.KindName, request.Namespace, cluster)));
        return users.Any(user => observed.Find(user) is { IsTerminating: false })
            ? $"this Secret has the only key of a CA that the clients of {cluster} rely on; to replace the CA, see "
                + "'gitopskafka docs guides/listeners.md#rotate-a-ca'"
            : null;
    }

    private static AdmissionDecision DecideDefinition(string name, ObservedState? observed)
    {
        const string RuleId = "GEN-188";
        // The records of operations list revoked credentials and unfinished work, which any resource may need.
        var kinds = ResourceKinds
            .All.Where(kind => name == $"{kind.Type}" || name == $"{ResourceType.KafkaOperations}")
            .ToList();
        if (kinds.Count == 0)
            return AdmissionDecision.Allow;
        if (observed is null)
            return DenyUnchecked(RuleId, "the CRD for resources");
        var resources = kinds.SelectMany(kind => observed.OfType(kind.Type).Keys).ToList();
        if (resources.Count == 0)
            return AdmissionDecision.Allow;
        return Deny(
            RuleId,
            $"the CRD is in use by {Print.Count(resources.Count, "resource")}, such as {resources.Min()}; "
                + "to uninstall GitOpsKafka, see 'gitopskafka docs install.md#uninstall'"
        );
    }

    private static bool IsOfType(ReviewRequest request, ResourceType type) =>
        request.Group == type.Group && request.Kind == type.Kind;

    private static AdmissionDecision DenyUnchecked(string ruleId, string subject) =>
        Deny(ruleId, $"the caches of the webhook are outdated, so it cannot check {subject}; try again later");

    private static AdmissionDecision Deny(string ruleId, string detail) =>
        new(
            [
                new Violation(
                    ruleId,
                    Severity.Deny,
                    FieldPath.Metadata.Field("name"),
                    FieldErrorType.Forbidden,
                    null,
                    detail
                ),
            ],
            []
        );
}
