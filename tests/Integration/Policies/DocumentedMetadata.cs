using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>Reads the reference of annotations, which a unit test compares with the constants in the code.</summary>
internal static partial class DocumentedMetadata
{
    public static string[] Requests { get; } = Read("Annotations that you set");

    public static string[] Records { get; } = Read("Annotations that GitOpsKafka sets");

    public static string[] Labels { get; } = Read("Labels");

    public static string[] FieldManagers { get; } = Read("Field managers");

    private static string[] Read(string heading)
    {
        var section = File.ReadAllText(Path.Combine(Checkout.Root, "docs", "reference", "annotations.md"))
            .Split("\n## ")
            .Single(text => text.StartsWith(heading, StringComparison.Ordinal));
        string[] names = [.. FirstCell().Matches(section).Select(match => match.Value)];
        Assert.NotEmpty(names);
        return names;
    }

    [GeneratedRegex(@"(?<=\n\| `)[^`]+")]
    private static partial Regex FirstCell();
}
