using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Maps every Kafka release from 3.9.0 on to a catalog. There is one catalog per release line, because patch releases
/// keep the metadata version and features of their line. Immutable and thread-safe.
/// </summary>
/// <remarks>
/// The levels are those that <c>kafka-features.sh version-mapping</c> prints, and that the enums in
/// <c>org.apache.kafka.server.common</c> define. <c>kraft.version</c> is omitted because an upgrade does not change it.
/// </remarks>
public static partial class KafkaVersions
{
    /// <summary>The oldest supported release.</summary>
    public const string Oldest = "3.9.0";

    /// <summary>The error message for a version that <see cref="Find"/> does not accept.</summary>
    internal const string Requirement = $"must be an Apache Kafka release from {Oldest} on, such as 4.2.1";

    /// <summary>
    /// Matches the supported releases, in .NET and in CEL. Kafka 4.0 followed 3.9, so there is no 3.10.
    /// </summary>
    internal const string Pattern = "^(3[.]9|([4-9]|[1-9][0-9])[.](0|[1-9][0-9]?))[.](0|[1-9][0-9]{0,2})$";

    /// <summary>
    /// A runtime configuration property for tests. With the value <c>4.2</c>, the process has no catalog after 4.2, so
    /// that a real Kafka 4.3 can stand in for a future release.
    /// </summary>
    internal const string NewestCatalogProperty = "GitOpsKafka.NewestKafkaCatalog";

    /// <summary>One release for each catalog, oldest first.</summary>
    public static ImmutableArray<KafkaVersion> All { get; } =
    [.. Catalogs().Where(catalog => !IsOlder(AppContext.GetData(NewestCatalogProperty) as string, catalog.Minor))];

    /// <summary>The newest release that has a catalog.</summary>
    public static KafkaVersion Newest => All[^1];

    /// <summary>Returns the release with the catalog of its line, or with the newest catalog if it has none.</summary>
    /// <returns>Null if the text is not a version, or is older than <see cref="Oldest"/>.</returns>
    public static KafkaVersion? Find(string? text)
    {
        if (All.FirstOrDefault(catalog => catalog.Text == text) is { } exact)
            return exact;
        if (text is null || Supported().Match(text) is not { Success: true } match || match.Length != text.Length)
            return null;
        var line = LineOf(text);
        return All.FirstOrDefault(catalog => catalog.Minor == line) is { } known
            ? known with
            {
                Text = text,
            }
            : Newest with
            {
                Text = text,
                IsKnown = false,
            };
    }

    /// <summary>
    /// Returns whether the left version is older than the right one. Returns false if either is not a version.
    /// </summary>
    public static bool IsOlder(string? left, string? right) =>
        Version.TryParse(left, out var first) && Version.TryParse(right, out var second) && first < second;

    /// <summary>Returns the first two numbers of a version: <c>4.2</c> for 4.2.1.</summary>
    public static string LineOf(string version) => string.Join('.', version.Split('.').Take(2));

    private static KafkaVersion[] Catalogs()
    {
        var features40 = ImmutableSortedDictionary
            .Create<string, int>(StringComparer.Ordinal)
            .Add("group.version", 1)
            .Add("transaction.version", 2);
        var features41 = features40.Add("eligible.leader.replicas.version", 1);
        var features42 = features41.Add("share.version", 1).Add("streams.version", 1);
        return
        [
            new("3.9.2", "3.9", "3.9-IV0", 21),
            new("4.0.2", "4.0", "4.0-IV3", 25) { OtherFeatures = features40 },
            new("4.1.2", "4.1", "4.1-IV1", 27) { OtherFeatures = features41 },
            new("4.2.1", "4.2", "4.2-IV1", 29) { OtherFeatures = features42 },
            new("4.3.1", "4.3", "4.3-IV0", 30) { OtherFeatures = features42 },
        ];
    }

    [GeneratedRegex(Pattern, RegexOptions.ExplicitCapture)]
    private static partial Regex Supported();
}
