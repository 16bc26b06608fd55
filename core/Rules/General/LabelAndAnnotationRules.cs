using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-13: the reserved prefix of labels and annotations.</summary>
internal static class LabelAndAnnotationRules
{
    /// <summary>
    /// Our own labels and annotations on managed resources. The reconciler and the workers set them, and their writes
    /// go through the same admission as all other writes.
    /// </summary>
    private static readonly string[] AllowedOnResources =
    [
        .. MetadataKeys.Provenance,
        MetadataKeys.Cascade,
        MetadataKeys.Suspend,
        MetadataKeys.Approve,
        MetadataKeys.ApprovedBy,
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-13",
                Severity.Deny,
                "Custom labels and annotations do not use the gitopskafka.io/ prefix",
                "GitOpsKafka selects pods by labels with this prefix, so a stray label could make a pod "
                    + "count as a broker.",
                CheckReservedPrefix
            )
            .For(_ => true),
    ];

    private static IEnumerable<Finding> CheckReservedPrefix(Resource resource, RuleInput input) =>
        CheckReservedPrefix("labels", resource.Metadata.Labels, [])
            .Concat(
                CheckReservedPrefix(
                    "annotations",
                    resource.Metadata.Annotations,
                    ResourceKinds.Of(resource).AllowedAnnotations
                )
            );

    private static IEnumerable<Finding> CheckReservedPrefix(
        string field,
        IReadOnlyDictionary<string, string> entries,
        ImmutableArray<string> allowedForKind
    ) =>
        entries
            .Keys.Where(key => key.StartsWith(MetadataKeys.Prefix, StringComparison.Ordinal))
            .Where(key => !AllowedOnResources.Contains(key) && !allowedForKind.Contains(key))
            .Select(key =>
                Finding.Forbidden(
                    FieldPath.Metadata.Field(field).Key(key),
                    ReplacedApprovals.FindRemedy(key, entries[key]) ?? "the prefix is reserved; choose another"
                )
            );
}
