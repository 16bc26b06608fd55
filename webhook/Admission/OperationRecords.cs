using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Records the user who approves or cancels a KafkaOperation, and denies a user's other writes. A worker publishes what
/// a record says, so a tenant with every permission in its namespace could otherwise forge audit events. Pure.
/// </summary>
internal static class OperationRecords
{
    private static readonly string[] Decisions = [KafkaOperation.ApproveAnnotation, KafkaOperation.CancelAnnotation];
    private static readonly string[] WorkerFields = ["spec", "status"];

    /// <summary>The API server does not call the mutating webhook for an object with the label of a source.</summary>
    private static readonly string[] WorkerLabels = [MetadataKeys.Source, KafkaOperation.ResourceUidLabel];

    public static bool IsWrittenBy(ReviewRequest request) =>
        request is { Operation: Operation.Create or Operation.Update, SubResource: "" }
        && request.Group == ResourceType.KafkaOperations.Group
        && request.Kind == ResourceType.KafkaOperations.Kind;

    /// <summary>Returns the JSON patch operations that name the user. A restore creates records with their users.</summary>
    public static IEnumerable<JsonObject> RecordUser(ReviewRequest request) =>
        from decision in Decisions
        where request.Operation == Operation.Update && IsWrittenBy(request)
        let user = UserOf(request, decision)
        where user is not null
        let name = KafkaOperation.UserAnnotationOf(decision).Replace("/", "~1", StringComparison.Ordinal)
        select new JsonObject
        {
            ["op"] = "add",
            ["path"] = $"/metadata/annotations/{name}",
            ["value"] = user,
        };

    /// <summary>Returns a violation for each part of the record that the request of a user must not write.</summary>
    public static ImmutableArray<Violation> FindWrites(ReviewRequest request) => [.. FindPaths(request).Select(Deny)];

    private static IEnumerable<FieldPath> FindPaths(ReviewRequest request)
    {
        foreach (var name in WorkerFields.Where(part => request.Changes(part)))
            yield return FieldPath.Root.Field(name);

        foreach (var name in WorkerLabels.Where(label => request.Changes("metadata", "labels", label)))
            yield return FieldPath.Metadata.Field("labels").Key(name);

        foreach (var decision in Decisions)
        {
            var name = KafkaOperation.UserAnnotationOf(decision);
            var isOwn = UserOf(request, decision) is { } user && user == AnnotationOf(request.Object, name);
            if (!isOwn && request.Changes("metadata", "annotations", name))
                yield return FieldPath.Metadata.Field("annotations").Key(name);
        }
    }

    /// <returns>Null unless this request makes the decision.</returns>
    private static string? UserOf(ReviewRequest request, string decision) =>
        AnnotationOf(request.Object, decision) is { } value && value != AnnotationOf(request.OldObject, decision)
            ? $"{value}:{request.User}"
            : null;

    private static string? AnnotationOf(JsonElement json, string name) =>
        json.At("metadata", "annotations")?.Text(name);

    private static Violation Deny(FieldPath path) =>
        new(
            WorkerMetadata.RuleId,
            Severity.Deny,
            path,
            FieldErrorType.Forbidden,
            null,
            "only a worker may set it; approve or cancel the operation instead"
        );
}
