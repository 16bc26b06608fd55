using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Implements GEN-187: a namespace cannot be deleted while it has PVCs that a cluster retains or protects, or that a
/// deleted cluster has left. Pure. See decision 0008.
/// </summary>
internal static class NamespaceDeletions
{
    public const string RuleId = "GEN-187";

    public static bool IsRequestedBy(ReviewRequest request) =>
        request is { Operation: Operation.Delete, Group: "", SubResource: "" }
        && request.Kind == ResourceType.Namespaces.Kind;

    /// <param name="observed">Null if the caches may be stale, which must not block unrelated namespaces.</param>
    public static AdmissionDecision Decide(ReviewRequest request, ObservedState? observed)
    {
        // The namespace controller sends the last deletion of a terminating namespace.
        if (DeletionTimestamp.IsSet(request.OldObject))
            return AdmissionDecision.Allow;
        if (observed is null)
            return AdmissionDecision.AllowWithWarning(
                "the caches of the webhook are outdated, so it did not check the namespace for Kafka volumes"
            );
        if (FindRetained(request.Name, observed) is not [var first, ..] retained)
            return AdmissionDecision.Allow;

        var detail =
            $"the namespace has {Print.Count(retained.Count, "retained PVC")} with Kafka data, such as {first.Name}; "
            + $"to delete that data, first run: kubectl -n {request.Name} delete pvc -l {MetadataKeys.Cluster} "
            + "--wait=false";
        return new AdmissionDecision(
            [
                new Violation(
                    RuleId,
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

    private static List<ObjectKey> FindRetained(string @namespace, ObservedState observed)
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
}
