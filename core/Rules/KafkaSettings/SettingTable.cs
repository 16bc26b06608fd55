namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// All broker and topic settings of the supported release lines. Immutable and thread-safe. <c>kafka-settings.tsv</c>
/// holds the ConfigDefs of Kafka 3.9.2, 4.2.1 and 4.3.1 (<c>KafkaConfig.configDef</c>, <c>LogConfig.configDefCopy</c>,
/// <c>ServerTopicConfigSynonyms</c>, <c>DynamicBrokerConfig</c>), with one line for each distinct definition of a
/// setting. The definitions for 4.0 and 4.1 come from the same classes in the source code of Kafka 4.0.2 and 4.1.2. The
/// minimum values of <c>log.roll.ms</c> and <c>log.roll.jitter.ms</c> come from <c>KafkaConfig.validateValues</c>. The
/// removed-in column comes from https://kafka.apache.org/40/documentation.html#upgrade_servers.
/// </summary>
public static class SettingTable
{
    private static readonly ImmutableArray<SettingDefinition> Definitions = Load();

    private static readonly ILookup<string, SettingDefinition> ByName = Definitions.ToLookup(
        definition => definition.Name,
        StringComparer.Ordinal
    );

    private static readonly ILookup<(SettingScope, string Minor), SettingDefinition> ByRelease = Definitions
        .OrderBy(definition => definition.Name, StringComparer.Ordinal)
        .SelectMany(definition => definition.Minors.Select(minor => (Definition: definition, Minor: minor)))
        .ToLookup(entry => (entry.Definition.Scope, entry.Minor), entry => entry.Definition);

    /// <summary>Returns the definition of a setting, or null if the release line does not have the setting.</summary>
    public static SettingDefinition? Find(SettingScope scope, KafkaVersion version, string name) =>
        ByName[name]
            .FirstOrDefault(definition => definition.Scope == scope && definition.Minors.Contains(version.Minor));

    /// <summary>
    /// Returns the last definition from an older release line if this release line no longer has the setting. Otherwise
    /// returns null.
    /// </summary>
    public static SettingDefinition? FindRemoved(SettingScope scope, KafkaVersion version, string name) =>
        Find(scope, version, name) is not null
            ? null
            : KafkaVersions
                .All.TakeWhile(older => older.Minor != version.Minor)
                .Select(older => Find(scope, older, name))
                .LastOrDefault(definition => definition is not null);

    /// <summary>Returns the definitions of a release line, in the ordinal order of their names.</summary>
    public static IEnumerable<SettingDefinition> Of(SettingScope scope, KafkaVersion version) =>
        ByRelease[(scope, version.Minor)];

    /// <summary>Returns the setting names in ordinal order.</summary>
    public static IEnumerable<string> NamesOf(SettingScope scope, KafkaVersion version) =>
        Of(scope, version).Select(definition => definition.Name);

    private static ImmutableArray<SettingDefinition> Load()
    {
        using var stream = typeof(SettingTable).Assembly.GetManifestResourceStream("kafka-settings.tsv")!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Where(line => line[0] != '#')
                .Select(line => Parse(line.TrimEnd('\r').Split('\t'))),
        ];
    }

    private static SettingDefinition Parse(string[] columns)
    {
        var flags = Items(columns[7]);
        return new SettingDefinition(
            columns[0] == "broker" ? SettingScope.Broker : SettingScope.Topic,
            columns[1],
            Items(columns[2]),
            Enum.Parse<SettingType>(columns[3], ignoreCase: true),
            Number(columns[4]),
            Number(columns[5]),
            Items(columns[6]),
            flags.Contains("anycase"),
            flags.Contains("nonempty"),
            flags.Contains("nodup"),
            columns[8] switch
            {
                "" => null,
                "per-broker" => SettingUpdate.PerBroker,
                "cluster-wide" => SettingUpdate.ClusterWide,
                _ => SettingUpdate.ReadOnly,
            },
            Text(columns[9]),
            Text(columns[10]),
            Text(columns[11])
        );
    }

    private static ImmutableArray<string> Items(string column) => column.Length == 0 ? [] : [.. column.Split(',')];

    private static decimal? Number(string column) =>
        column.Length == 0 ? null : decimal.Parse(column, NumberStyles.Float, CultureInfo.InvariantCulture);

    private static string? Text(string column) => column.Length == 0 ? null : column;
}
