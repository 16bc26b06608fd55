namespace GitOpsKafka.Core.Approvals;

/// <summary>GEN-148: the format of an approval.</summary>
internal static class ApprovalRules
{
    public static Rule Format { get; } =
        Rule.State<Resource>(
                "GEN-148",
                Severity.Deny,
                "An approval names a result and an end date",
                "An approval without them could allow a later change without a review.",
                (resource, _) => Check(resource.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Approve))
            )
            .For(_ => true);

    private static IEnumerable<Finding> Check(string? value)
    {
        if (value is not null && Approval.Parse(value) is null)
            yield return Finding.Invalid(
                FieldPath.Metadata.Field("annotations").Key(MetadataKeys.Approve),
                Print.Value(value),
                "must be a result and an end date, such as \"retention.ms=86400000 until 2027-02-01\"; "
                    + "'gitopskafka plan' prints the value"
            );
    }
}
