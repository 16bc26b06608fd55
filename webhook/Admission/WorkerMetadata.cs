using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Implements GEN-147: a user cannot write the metadata that records what a worker has done, which the planner and the
/// rules rely on. A user can remove the annotations, as <c>kubectl replace</c> does, because the resource then counts
/// as new. Only an applied spec, and the phase of a security change, must stay. Pure.
/// </summary>
internal static class WorkerMetadata
{
    public const string RuleId = "GEN-147";

    public const string RevertWarning =
        $"metadata.annotations: the annotations that only a worker may set were ignored [{RuleId}]";

    private const int MaxPathLength = 100;

    /// <summary>Returns a violation for each part of that metadata which the request adds or changes.</summary>
    public static ImmutableArray<Violation> FindWrites(ReviewRequest request, ResourceKind kind) =>
        request.Operation == Operation.Delete
            ? []
            :
            [
                .. FindEntries(request, "labels", [MetadataKeys.Source]).Select(name => DenyEntry("labels", name)),
                .. FindRemovals(request),
                .. FindEarlierDeadline(request),
                .. FindForgedApprover(request),
                .. FindAnnotations(request, kind).Select(name => DenyEntry("annotations", name)),
                .. FindManagers(request).Select(detail => Deny(FieldPath.Metadata.Field("managedFields"), detail)),
            ];

    /// <summary>
    /// Returns the JSON patch operations that undo the annotations of an exported manifest. A resource from Git is left
    /// to the denial, because its copy would compete with its source. So is a request with a worker's field manager,
    /// because a worker that is not recognized must not lose its records silently.
    /// </summary>
    public static List<PatchOperation> RevertAnnotations(ReviewRequest request)
    {
        if (
            request is not { Operation: Operation.Create or Operation.Update, SubResource: "", KnownKind: { } kind }
            || TextAt(request.Object, "metadata", "labels", MetadataKeys.Source) is not null
            || MetadataKeys.IsAutomated(request.FieldManager)
        )
            return [];
        return
        [
            .. from name in FindAnnotations(request, kind)
            let previous = TextAt(request.OldObject, "metadata", "annotations", name)
            select PatchOperation.OnAnnotation(previous is null ? "remove" : "replace", name, previous),
        ];
    }

    /// <summary>
    /// Returns the JSON patch operation that keeps the applied spec of a cluster, which <c>kubectl replace</c> drops.
    /// Only a comparison with it shows that the edit needs an approval.
    /// </summary>
    public static IEnumerable<PatchOperation> RestoreSpec(ReviewRequest request)
    {
        if (MetadataKeys.IsAutomated(request.FieldManager) || FindDroppedSpec(request) is not { } spec)
            yield break;
        yield return request.Object.At("metadata", "annotations") is { ValueKind: JsonValueKind.Object }
            ? PatchOperation.OnAnnotation("add", MetadataKeys.AppliedSpec, spec)
            : new PatchOperation("add", "/metadata/annotations", new JsonObject { [MetadataKeys.AppliedSpec] = spec });
    }

    private static IEnumerable<Violation> FindRemovals(ReviewRequest request)
    {
        // Without its label, a resource would survive the commit that removes it.
        if (Removes(request, "labels", MetadataKeys.Source))
            yield return Deny(
                FieldPath.Metadata.Field("labels").Key(MetadataKeys.Source),
                "only an administrator may take a resource out of Git; keep the label"
            );

        // This covers a request that did not pass RestoreSpec.
        if (FindDroppedSpec(request) is not null)
            yield return Deny(
                FieldPath.Metadata.Field("annotations").Key(MetadataKeys.AppliedSpec),
                "it shows whether an edit needs an approval; keep the annotation"
            );

        // The nodes would otherwise skip the remaining phases, and be cut off from each other.
        if (Removes(request, "annotations", MetadataKeys.Security))
            yield return Deny(
                FieldPath.Metadata.Field("annotations").Key(MetadataKeys.Security),
                "it records a change in progress; keep the annotation"
            );
    }

    private static IEnumerable<Violation> FindForgedApprover(ReviewRequest request) =>
        DecisionRecords.ForgesApprover(request) ? [DenyEntry("annotations", MetadataKeys.ApprovedBy)] : [];

    /// <summary>Only an approval shortens a deletion delay.</summary>
    private static IEnumerable<Violation> FindEarlierDeadline(ReviewRequest request)
    {
        var previous = TextAt(request.OldObject, "metadata", "annotations", MetadataKeys.DeleteAt);
        var value = TextAt(request.Object, "metadata", "annotations", MetadataKeys.DeleteAt);
        if (previous is null || value is null || value == previous)
            yield break;
        // Any valid time corrects an invalid one.
        if (
            DeletionDelays.ParseDeadline(value) is not { } deadline
            || deadline < DeletionDelays.ParseDeadline(previous)
        )
            yield return Deny(
                FieldPath.Metadata.Field("annotations").Key(MetadataKeys.DeleteAt),
                "you can only postpone it, to a time such as 2027-01-31T09:30:00Z; to delete now, run "
                    + "'gitopskafka operations approve --now'"
            );
    }

    /// <summary>
    /// Returns the applied spec that an update outside Git removes from a cluster or another workload.
    /// </summary>
    private static string? FindDroppedSpec(ReviewRequest request) =>
        request is { Operation: Operation.Update, SubResource: "", KnownKind: { } kind }
        && ResourceKinds.Get(kind.Type.Kind).Category != KindCategory.ServerObject
        && TextAt(request.Object, "metadata", "labels", MetadataKeys.Source) is null
        && TextAt(request.Object, "metadata", "annotations", MetadataKeys.AppliedSpec) is null
        && TextAt(request.OldObject, "metadata", "annotations", MetadataKeys.AppliedSpec) is { } spec
            ? spec
            : null;

    private static bool Removes(ReviewRequest request, string map, string name) =>
        TextAt(request.OldObject, "metadata", map, name) is not null
        && TextAt(request.Object, "metadata", map, name) is null;

    private static IEnumerable<string> FindAnnotations(ReviewRequest request, ResourceKind kind) =>
        FindEntries(
            request,
            "annotations",
            MetadataKeys.Provenance.Union(ResourceKinds.Get(kind.Type.Kind).WorkerAnnotations, StringComparer.Ordinal)
        );

    private static IEnumerable<string> FindEntries(ReviewRequest request, string map, IEnumerable<string> names) =>
        from name in names
        let value = TextAt(request.Object, "metadata", map, name)
        let previous = TextAt(request.OldObject, "metadata", map, name)
        where value is not null && value != previous
        // A user may postpone a deadline. A new one would claim that the deletion has passed its limits and guards.
        where name != MetadataKeys.DeleteAt || previous is null
        select name;

    private static Violation DenyEntry(string map, string name) =>
        Deny(FieldPath.Metadata.Field(map).Key(name), "only a worker may set it; remove it from the manifest");

    /// <summary>A client can also assign fields to a manager by writing <c>metadata.managedFields</c>.</summary>
    /// <returns>The details of the denials.</returns>
    private static IEnumerable<string> FindManagers(ReviewRequest request)
    {
        if (MetadataKeys.IsAutomated(request.FieldManager))
            return [DescribeManager(request.FieldManager)];
        return OwnedFieldsOf(request.Object)
            .Except(OwnedFieldsOf(request.OldObject))
            .Select(field => DescribeManager(field.Manager))
            .Distinct(StringComparer.Ordinal);
    }

    private static string DescribeManager(string manager) =>
        $"only a worker may use the field manager {manager}; use another name";

    private static IEnumerable<(string Manager, string? Operation, string Path)> OwnedFieldsOf(JsonElement resource) =>
        from entry in resource.At("metadata", "managedFields").Items()
        let manager = TextAt(entry, "manager") ?? ""
        where MetadataKeys.IsAutomated(manager)
        where !OwnsOnlyStatus(entry)
        let operation = TextAt(entry, "operation")
        from path in PathsOf(entry.At("fieldsV1"), "")
        select (manager, operation, path);

    /// <summary>Such an entry grants nothing.</summary>
    private static bool OwnsOnlyStatus(JsonElement entry) =>
        entry.At("fieldsV1") is { ValueKind: JsonValueKind.Object } fields
        && fields.EnumerateObject().Select(field => field.Name).SequenceEqual(["f:status"], StringComparer.Ordinal);

    /// <summary>Hashes a long path, because each of its children would repeat it in memory.</summary>
    private static string Join(string parent, string name) =>
        parent.Length + name.Length > MaxPathLength ? TextHash.Of($"{parent}\n{name}") : $"{parent}\n{name}";

    private static IEnumerable<string> PathsOf(JsonElement? fields, string path) =>
        fields is { ValueKind: JsonValueKind.Object } children
            ? children.EnumerateObject().SelectMany(child => PathsOf(child.Value, Join(path, child.Name))).Append(path)
            : [path];

    private static string? TextAt(JsonElement json, params ReadOnlySpan<string> path) =>
        json.At(path) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    public static Violation Deny(FieldPath path, string detail) =>
        new(RuleId, Severity.Deny, path, FieldErrorType.Forbidden, null, detail);
}
