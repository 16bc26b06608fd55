namespace GitOpsKafka.Core.Approvals;

/// <summary>Names the replacement of a way to say yes that a manifest may still contain. Pure.</summary>
internal static class ReplacedApprovals
{
    /// <param name="name">The key of an annotation.</param>
    /// <returns>Null if the name has no replacement.</returns>
    public static string? FindRemedy(string name, string? value) =>
        name switch
        {
            MetadataKeys.Prefix + "acknowledge-data-loss" =>
                $"remove it; to approve a loss, add the {MetadataKeys.Approve} line that 'gitopskafka plan' prints",
            MetadataKeys.Prefix + "delete" =>
                "remove the whole manifest instead, and approve its deletion with 'gitopskafka operations approve'",
            MetadataKeys.Prefix + "accept-gaps" => Replace($"{value}"),
            MetadataKeys.Prefix + "accept-schema-id-loss" => Replace("schema-id-loss"),
            MetadataKeys.Prefix + "allow-credential-change" => Replace($"authentication={value}"),
            MetadataKeys.Prefix + "finalize" => Replace(
                value == "zookeeper" ? "rollback=zookeeper" : $"finalize={value}"
            ),
            _ => null,
        };

    private static string Replace(string result) =>
        $"remove it if it has been used, and otherwise replace it with {Print.Value(Approval.LineFor(result))}";
}
