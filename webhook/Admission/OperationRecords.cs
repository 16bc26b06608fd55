using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Denies a user's writes to a KafkaOperation, other than an approval or a cancellation. A worker publishes what a
/// record says, so a tenant with every permission in its namespace could otherwise forge audit events. Pure.
/// </summary>
internal static class OperationRecords
{
    private const string Detail = "only a worker may set it; approve or cancel the operation instead";

    private static readonly string[] WorkerFields = ["spec", "status", "history"];

    private static readonly string[] WorkerLabels = [MetadataKeys.Source, KafkaOperation.ResourceUidLabel];

    public static bool IsWrittenBy(ReviewRequest request) =>
        request is { Operation: Operation.Create or Operation.Update, SubResource: "" }
        && request.IsOfType(ResourceType.KafkaOperations);

    /// <summary>Returns a violation for each part of the record that the request of a user must not write.</summary>
    public static ImmutableArray<Violation> FindWrites(ReviewRequest request) =>
        [.. FindPaths(request).Select(path => WorkerMetadata.Deny(path, Detail))];

    private static IEnumerable<FieldPath> FindPaths(ReviewRequest request)
    {
        foreach (var name in WorkerFields.Where(part => request.Changes(part)))
            yield return FieldPath.Root.Field(name);

        foreach (var name in WorkerLabels.Where(label => request.Changes("metadata", "labels", label)))
            yield return FieldPath.Metadata.Field("labels").Key(name);

        if (DecisionRecords.ForgesApprover(request))
            yield return FieldPath.Metadata.Field("annotations").Key(MetadataKeys.ApprovedBy);

        if (DecisionRecords.ForgesCanceler(request))
            yield return FieldPath.Root.Field(KafkaOperation.CanceledByField);
    }
}
