using System.Text.Json;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Records the user who approves or cancels something, which only the webhook knows. Pure.</summary>
internal static class DecisionRecords
{
    private static readonly string[] Annotations = [MetadataKeys.Approve, KafkaOperation.CancelAnnotation];

    /// <summary>
    /// Returns the JSON patch operations that name the user. A restore creates objects with their users.
    /// </summary>
    public static IEnumerable<PatchOperation> RecordUser(ReviewRequest request) =>
        from decision in Annotations
        where request is { Operation: Operation.Update, SubResource: "" }
        where !MetadataKeys.IsAutomated(request.FieldManager)
        let user = UserOf(request, decision)
        where user is not null
        select PatchOperation.OnAnnotation("add", Decisions.UserAnnotationOf(decision), user);

    /// <summary>Returns the annotations in which the request names another user than its own.</summary>
    public static IEnumerable<string> FindForgedUsers(ReviewRequest request) =>
        from decision in Annotations
        let name = Decisions.UserAnnotationOf(decision)
        let recorded = AnnotationOf(request.Object, name)
        where request.Changes("metadata", "annotations", name)
        where recorded is null ? OperationRecords.IsWrittenBy(request) : recorded != UserOf(request, decision)
        select name;

    /// <returns>Null unless this request makes the decision.</returns>
    private static string? UserOf(ReviewRequest request, string decision) =>
        AnnotationOf(request.Object, decision) is { } value && value != AnnotationOf(request.OldObject, decision)
            ? $"{value}:{request.User}"
            : null;

    private static string? AnnotationOf(JsonElement json, string name) =>
        json.At("metadata", "annotations")?.Text(name);
}
