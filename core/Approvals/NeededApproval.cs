using System.ComponentModel;

namespace GitOpsKafka.Core.Approvals;

/// <summary>
/// The approval that a change waits for. A status has it together with the condition Blocked. Immutable.
/// </summary>
public sealed record NeededApproval
{
    /// <summary>The name of the field in a status.</summary>
    public const string Field = "approval";

    /// <summary>The reason of a change that waits only for its approval.</summary>
    public const string Code = "ApprovalRequired";

    internal const string FieldDescription = "The approval that a change of this resource waits for.";

    [Description("What the annotation gitopskafka.io/approve must name, such as delete or retention.ms=86400000.")]
    public string Result { get; init; } = "";

    [Description("Why the change needs an approval.")]
    public string Reason { get; init; } = "";

    [Description("The hash of the manifest that waits. Absent for a deletion.")]
    public string? ManifestHash { get; init; }

    [Description("The commit that has requested the change. Absent for drift, and outside Git.")]
    public string? Commit { get; init; }

    [Description("True for a deletion that a rewritten Git history has caused. No standing approval covers it.")]
    public bool? HistoryRewritten { get; init; }

    /// <returns>Null if no change of the resource waits for an approval.</returns>
    public static NeededApproval? Of(KubeObject live) =>
        live.Status.Field(Field)?.Deserialize<NeededApproval>(ResourceJson.Options);

    /// <returns>Null if the hazards destroy no records.</returns>
    public static NeededApproval? ForUpdate(IEnumerable<Hazard> hazards, DesiredResource desired) =>
        Hazard.Combine(hazards.Where(hazard => hazard.Result is not null)).ToList() is [_, ..] losses
            ? new NeededApproval
            {
                Result = string.Join(' ', losses.Select(loss => loss.Result)),
                Reason = $"the change has the risk {string.Join(" and ", losses)}",
                ManifestHash = desired.Hash,
            }
            : null;

    public static string CommandFor(ResourceKey key) =>
        $"gitopskafka operations approve {ResourceKinds.Get(key.Kind).Singular}/{key.Name} -n {key.Namespace}";

    /// <summary>Returns the block of the change, with the ways to approve it.</summary>
    /// <param name="current">The approval that the resource has already; null for none.</param>
    /// <param name="loss">What would be lost; null if that is unknown.</param>
    public BlockReason ToBlock(ResourceKey key, DateTimeOffset now, string? current, string? loss = null)
    {
        var facts = loss is null ? Reason : $"{Reason}; {loss}";
        if (ManifestHash is null)
            return new BlockReason(Code, $"{facts}; revert it, or approve it after the push: {CommandFor(key)}");

        return new BlockReason(Code, $"{facts}; {DescribeLine(Result, now, current)}; or run: {CommandFor(key)}");
    }

    /// <summary>Returns the block of a resource that does not exist, which only its manifest can approve.</summary>
    public BlockReason ToCreationBlock(DateTimeOffset now, string? current) =>
        new(Code, $"{Reason}; {DescribeLine(Result, now, current)}");

    private static string DescribeLine(string result, DateTimeOffset now, string? current) =>
        "to approve it, add this line to metadata.annotations: "
        + $"{MetadataKeys.Approve}: {Quote(Approval.Suggest(result, now, current))}";

    /// <summary>YAML reads a JSON string. The value must not be shortened.</summary>
    private static string Quote(string value) => $"\"{JsonEncodedText.Encode(value)}\"";
}
