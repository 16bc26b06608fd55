namespace GitOpsKafka.Tests.Support.Generated.Model.Comparison;

/// <summary>One value that differs between two snapshots. Immutable.</summary>
/// <param name="Name">The name of the object, as in <see cref="PlatformSnapshot.Objects"/>.</param>
/// <param name="Path">
/// The path of the value as <see cref="JsonLeaves"/> writes it. It is empty if only one snapshot has the object.
/// </param>
/// <param name="Left">The value in the first snapshot; null if it is absent.</param>
/// <param name="Right">The value in the second snapshot; null if it is absent.</param>
internal sealed record SnapshotDifference(string Name, string Path, string? Left, string? Right)
{
    /// <summary>The value of a whole object that the other snapshot lacks.</summary>
    public const string Exists = "exists";

    private const int MaxValueLength = 200;

    /// <summary>The object, if only the first snapshot has it.</summary>
    public JsonElement OnlyLeft { get; init; }

    /// <summary>The sort of the object and the path without list keys, for grouping similar differences.</summary>
    public string Category => $"{ObjectName.Parse(Name).Sort} {JsonLeaves.WithoutKeys(Path)}".TrimEnd();

    public override string ToString()
    {
        // Long texts, such as configuration files, are shown from just before their first difference.
        var common = Left is null || Right is null ? 0 : Left.AsSpan().CommonPrefixLength(Right);
        var start = common > MaxValueLength / 2 ? common - 40 : 0;
        return $"{$"{Name} {Path}".TrimEnd()}: {Excerpt(Left, start)} → {Excerpt(Right, start)}";
    }

    private static string Excerpt(string? value, int start)
    {
        if (value is null)
            return "absent";
        var end = Math.Min(value.Length, start + MaxValueLength);
        return $"{(start > 0 ? "…" : "")}{value[start..end].ReplaceLineEndings("\\n")}{(end < value.Length ? "…" : "")}";
    }
}
