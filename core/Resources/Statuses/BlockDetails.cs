using System.ComponentModel;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>The facts of a block that a later plan needs. Immutable.</summary>
public sealed record BlockDetails
{
    [Description("The ignored file that may describe the resource.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? File { get; init; }

    [Description("The source of that file, unless it is the source of the resource.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OtherSource { get; init; }

    [Description("True if the message gives the end of a deletion delay that keeps running.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? NamesDeadline { get; init; }

    [Description("In the mode Observe, the fields that differ because of a commit. The others are drift.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? DeclaredFields { get; init; }

    /// <summary>Compares the list by its items, because a block is reported again whenever it differs.</summary>
    public bool Equals(BlockDetails? other) =>
        other is not null
        && (File, OtherSource, NamesDeadline) == (other.File, other.OtherSource, other.NamesDeadline)
        && (DeclaredFields ?? []).SequenceEqual(other.DeclaredFields ?? [], StringComparer.Ordinal);

    public override int GetHashCode() => HashCode.Combine(File, OtherSource, NamesDeadline);
}
