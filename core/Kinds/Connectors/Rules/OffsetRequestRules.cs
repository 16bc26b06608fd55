namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>CT-15: the request in <c>spec.offsets</c>.</summary>
internal static class OffsetRequestRules
{
    private static readonly FieldPath Path = FieldPath.Spec.Field("offsets");

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>(
            "CT-15",
            Severity.Deny,
            "An offset request lists offsets only if it alters them, and each partition once",
            "A reset deletes all offsets, even if the request lists only some.",
            CheckOffsets
        ),
    ];

    private static IEnumerable<Finding> CheckOffsets(KafkaConnector connector, RuleInput input)
    {
        var path = Path.Field("offsets");
        if (connector.Spec.Offsets is { Action: OffsetAction.Reset, Offsets.Count: > 0 })
            yield return Finding.Forbidden(path, "a reset deletes all offsets; remove the list, or set action: alter");
        if (connector.Spec.Offsets is { Action: OffsetAction.Alter, Offsets: null or [] })
            yield return Finding.Required(path, "the offsets to write; gitopskafka offsets prints the current ones");
        var seen = new HashSet<FreeFormObject>();
        foreach (var (index, entry) in (connector.Spec.Offsets?.Offsets ?? []).Index())
        {
            if (entry?.Partition is { } partition && !seen.Add(partition))
                yield return Finding.Forbidden(
                    path.Index(index).Field("partition"),
                    "an earlier entry has the same partition"
                );
        }
    }
}
