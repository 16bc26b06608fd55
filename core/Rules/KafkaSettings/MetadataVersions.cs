namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Converts between the levels of the feature <c>metadata.version</c> and their names. For example, level 29 is
/// <c>4.2-IV1</c>. Source: <c>org.apache.kafka.server.common.MetadataVersion</c>. Immutable and thread-safe.
/// </summary>
public static class MetadataVersions
{
    /// <summary>The name of the feature.</summary>
    public const string Feature = "metadata.version";

    /// <summary>
    /// The broker setting that holds the equivalent version in a cluster with ZooKeeper, which has no features.
    /// </summary>
    public const string ProtocolSetting = "inter.broker.protocol.version";

    /// <summary>The names in level order, starting at level 1.</summary>
    private static readonly ImmutableArray<string> Names =
    [
        "3.0-IV1",
        "3.1-IV0",
        "3.2-IV0",
        "3.3-IV0",
        "3.3-IV1",
        "3.3-IV2",
        "3.3-IV3",
        "3.4-IV0",
        "3.5-IV0",
        "3.5-IV1",
        "3.5-IV2",
        "3.6-IV0",
        "3.6-IV1",
        "3.6-IV2",
        "3.7-IV0",
        "3.7-IV1",
        "3.7-IV2",
        "3.7-IV3",
        "3.7-IV4",
        "3.8-IV0",
        "3.9-IV0",
        "4.0-IV0",
        "4.0-IV1",
        "4.0-IV2",
        "4.0-IV3",
        "4.1-IV0",
        "4.1-IV1",
        "4.2-IV0",
        "4.2-IV1",
        "4.3-IV0",
    ];

    /// <summary>Returns the name of a level. The name of a level above the newest catalog is its number.</summary>
    public static string NameOf(int level) =>
        HasName(level) ? Names[level - 1] : level.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the release line that introduced a level, or null if the level has no name.</summary>
    public static string? LineOf(int level) => HasName(level) ? Names[level - 1].Split('-')[0] : null;

    /// <returns>The level, or null if there is no such version.</returns>
    public static int? LevelOf(string? name) =>
        name is null ? null
        : Names.IndexOf(name) is >= 0 and var index ? index + 1
        : int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var level) ? level
        : null;

    private static bool HasName(int level) => level >= 1 && level <= KafkaVersions.Newest.MetadataLevel;
}
