using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Guards the objects whose deletion removes their contents without any other check: a namespace with retained or
/// protected PVCs (GEN-187), a CRD while resources exist (GEN-188), and those of <see cref="ClusterDataDeletions"/> and
/// <see cref="RecordDeletions"/>. Pure. See decision 0008.
/// </summary>
internal static class ContainerDeletions
{
    public static bool IsRequestedBy(ReviewRequest request) =>
        request is { Operation: Operation.Delete, SubResource: "" }
        && (
            request.IsOfType(ResourceType.Namespaces)
            || request.IsOfType(CrdWriter.Definitions)
            || request.IsOfType(ResourceType.PersistentVolumeClaims)
            || request.IsOfType(ResourceType.Secrets)
            || request.IsOfType(ResourceType.KafkaOperations)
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
        if (request.IsTerminating)
            return AdmissionDecision.Allow;
        if (request.IsOfType(ResourceType.Namespaces))
            return DecideNamespace(request, observed);
        if (request.IsOfType(ResourceType.KafkaOperations))
            return RecordDeletions.Decide(request, observed, now);
        return request.IsOfType(CrdWriter.Definitions)
            ? DecideDefinition(request.Name, observed)
            : ClusterDataDeletions.Decide(request, requester, observed, now);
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

    private static AdmissionDecision DecideNamespace(ReviewRequest request, ObservedState? observed)
    {
        const string RuleId = "GEN-187";
        var name = request.Name;
        if (observed is null)
            return request.OldObject.At("metadata", "labels")?.Text(MetadataKeys.RetainedVolumes) is null
                ? AdmissionDecision.Allow
                : DenyUnchecked(RuleId, "the namespace for retained PVCs");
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

    private static AdmissionDecision DecideDefinition(string name, ObservedState? observed)
    {
        const string RuleId = "GEN-188";
        if (name != $"{ResourceType.KafkaOperations}" && ResourceKinds.All.All(kind => name != $"{kind.Type}"))
            return AdmissionDecision.Allow;
        if (observed is null)
            return DenyUnchecked(RuleId, "the CRD for resources");
        // Every component watches every kind, so the resources of any kind need each CRD.
        var resources = ResourceKinds.All.SelectMany(kind => observed.OfType(kind.Type).Keys).ToList();
        if (resources.Count == 0)
            return AdmissionDecision.Allow;
        return Deny(
            RuleId,
            $"the CRD is needed for {Print.Count(resources.Count, "resource")}, such as {resources.Min()}; "
                + "to uninstall GitOpsKafka, see 'gitopskafka docs install.md#uninstall'"
        );
    }

    public static AdmissionDecision DenyUnchecked(string ruleId, string subject) =>
        Deny(ruleId, $"the caches of the webhook are outdated, so it cannot check {subject}; try again later");

    public static AdmissionDecision Deny(string ruleId, string detail) =>
        AdmissionDecision.Deny(ruleId, FieldPath.Metadata.Field("name"), FieldErrorType.Forbidden, detail);
}
