using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Records the user who approves or cancels something, which only the webhook knows. Pure.</summary>
internal static class DecisionRecords
{
    /// <summary>
    /// Returns the JSON patch operations that name the user. A restore creates objects with their users.
    /// </summary>
    public static IEnumerable<PatchOperation> RecordUser(ReviewRequest request)
    {
        if (
            request is not { Operation: Operation.Update, SubResource: "" }
            || (MetadataKeys.IsAutomated(request.FieldManager) && !OperationRecords.IsWrittenBy(request))
        )
            yield break;
        if (ApproverOf(request) is { } approver)
            yield return PatchOperation.OnAnnotation("add", MetadataKeys.ApprovedBy, approver);
        if (CancelerOf(request) is { } canceler)
            yield return new PatchOperation("add", $"/{KafkaOperation.CanceledByField}", canceler);
    }

    /// <summary>Returns whether the request attributes an approval to another user than its own.</summary>
    public static bool ForgesApprover(ReviewRequest request)
    {
        if (!request.Changes("metadata", "annotations", MetadataKeys.ApprovedBy))
            return false;
        return AnnotationOf(request.Object, MetadataKeys.ApprovedBy) is { } recorded
            ? recorded != ApproverOf(request)
            : OperationRecords.IsWrittenBy(request);
    }

    /// <summary>Returns whether the request writes or removes the user of a cancellation that is not its own.</summary>
    public static bool ForgesCanceler(ReviewRequest request) =>
        request.Changes(KafkaOperation.CanceledByField)
        && (CancelerOf(request) is not { } user || user != request.Object.Text(KafkaOperation.CanceledByField));

    /// <returns>The approval, a colon and the user; null unless this request approves.</returns>
    private static string? ApproverOf(ReviewRequest request) =>
        NewValueOf(request, MetadataKeys.Approve) is { } value ? $"{value}:{request.User}" : null;

    /// <returns>Null unless this request cancels an operation.</returns>
    private static string? CancelerOf(ReviewRequest request) =>
        OperationRecords.IsWrittenBy(request) && NewValueOf(request, KafkaOperation.CancelAnnotation) == "true"
            ? request.User
            : null;

    private static string? NewValueOf(ReviewRequest request, string annotation) =>
        request.Changes("metadata", "annotations", annotation) ? AnnotationOf(request.Object, annotation) : null;

    private static string? AnnotationOf(JsonElement json, string name) =>
        json.At("metadata", "annotations")?.Text(name);
}
