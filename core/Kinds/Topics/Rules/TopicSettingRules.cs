using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>
/// KT-15, KT-17, KT-21, KT-23 and KT-27: validates each configuration key of a topic on its own. If the cluster and
/// therefore the Kafka version is unknown, an entry is rejected only if no supported version accepts it.
/// </summary>
internal static class TopicSettingRules
{
    private const int MaxSuggestions = 10;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "KT-15",
            Severity.Deny,
            "cleanup.policy contains only delete and compact",
            "Kafka rejects any other value.",
            (topic, input) => CheckValues(topic, input, name => name == CleanupPolicy.Key)
        ),
        Rule.State<KafkaTopic>(
            "KT-17",
            Severity.Deny,
            "Configuration values have the right type and range",
            "Kafka rejects a topic configuration with an invalid value.",
            (topic, input) => CheckValues(topic, input, name => name != CleanupPolicy.Key)
        ),
        Rule.State<KafkaTopic>(
            "KT-21",
            Severity.Deny,
            "Configuration keys are known to Kafka and not managed by GitOpsKafka",
            "Kafka rejects a topic with an unknown key. "
                + "The worker sets the replication throttle keys itself during partition reassignments.",
            CheckKeysAreKnown
        ),
        Rule.State<KafkaTopic>(
            "KT-23",
            Severity.Warn,
            "Unclean leader election is disabled",
            "An out-of-sync replica could become the leader, and the acknowledged records that it lacks would be lost.",
            CheckUncleanLeaderElection
        ),
        Rule.State<KafkaTopic>(
                "KT-27",
                Severity.Deny,
                "Configuration values are strings, numbers or booleans",
                "Kafka stores each value as a string, so it cannot accept a list, an object or null.",
                CheckValuesAreScalars
            )
            .InSchema(),
    ];

    private static IEnumerable<Finding> CheckValues(
        KafkaTopic topic,
        RuleInput input,
        Func<string, bool> includesKey
    ) =>
        NonNullEntries(topic)
            .Where(entry => includesKey(entry.Key))
            .Select(entry => CheckValue(CandidateVersions(topic, input), entry.Key, entry.Value.Text))
            .OfType<Finding>();

    private static Finding? CheckValue(ImmutableArray<KafkaVersion> versions, string name, string text)
    {
        if (Settings.HasControlCharacter(text))
            return Finding.InvalidWithoutValue(Settings.Path(name), "contains a line break or control character");
        Finding? finding = null;
        foreach (
            var definition in versions
                .Select(version => SettingTable.Find(SettingScope.Topic, version, name))
                .OfType<SettingDefinition>()
        )
        {
            finding = SettingCheck.Check(definition, Settings.Path(name), text);
            if (finding is null)
                return null;
        }

        return finding;
    }

    private static IEnumerable<Finding> CheckKeysAreKnown(KafkaTopic topic, RuleInput input) =>
        NonNullEntries(topic)
            .Where(entry =>
                ManagedSettings.IsManagedTopicSetting(entry.Key)
                || CandidateVersions(topic, input)
                    .All(version => SettingTable.Find(SettingScope.Topic, version, entry.Key) is null)
            )
            .Select(
                (entry, index) => UnknownKey(CandidateVersions(topic, input)[^1], entry.Key, index < MaxSuggestions)
            );

    /// <summary>
    /// Reports an unknown key. For a release without a catalog, this is only a warning, because that release may have
    /// added the key.
    /// </summary>
    private static Finding UnknownKey(KafkaVersion version, string name, bool suggest)
    {
        var reason = ExplainUnknownKey(version, name, suggest);
        var mayBeNew =
            !version.IsKnown
            && !ManagedSettings.IsManagedTopicSetting(name)
            && !Settings.HasControlCharacter(name)
            && SettingTable.FindRemoved(SettingScope.Topic, version, name) is null;
        if (!mayBeNew)
            return Finding.Forbidden(Settings.Path(name), reason);
        var warning = $"{reason} (it may be new in Kafka {version.Line})";
        return Finding.FieldRemark(Settings.Path(name), warning).AsWarning();
    }

    private static string ExplainUnknownKey(KafkaVersion version, string name, bool suggest)
    {
        if (ManagedSettings.IsManagedTopicSetting(name))
            return "managed by GitOpsKafka; remove it";
        if (SettingTable.FindRemoved(SettingScope.Topic, version, name) is { } removed)
            return removed.RemovedIn is { } release
                ? $"removed in Kafka {release}"
                : $"removed after Kafka {removed.Minors[^1]}";
        return suggest && SettingSuggestion.Nearest(SettingScope.Topic, version, name) is { } nearest
            ? $"unknown topic setting; did you mean \"{nearest}\"?"
            : $"unknown topic setting for Kafka {version.Minor}";
    }

    private static IEnumerable<Finding> CheckUncleanLeaderElection(KafkaTopic topic, RuleInput input)
    {
        const string Key = "unclean.leader.election.enable";
        if (topic.Settings().IsTrue(Key))
            yield return Finding.Remark(Settings.Path(Key), $"{Key}=true can lose acknowledged records");
    }

    /// <summary>
    /// Finds null values. A resource with an array or object value cannot be deserialized into a
    /// <see cref="KafkaTopic"/>, so <see cref="ScalarSettings"/> reports those.
    /// </summary>
    private static IEnumerable<Finding> CheckValuesAreScalars(KafkaTopic topic, RuleInput input) =>
        topic
            .Spec.Config.Where(entry => entry.Value is null)
            .Select(entry => ScalarSettings.NotScalar(entry.Key, "null"));

    private static IEnumerable<KeyValuePair<string, ConfigValue>> NonNullEntries(KafkaTopic topic) =>
        topic.Spec.Config.Where(entry => entry.Value is not null);

    private static ImmutableArray<KafkaVersion> CandidateVersions(KafkaTopic topic, RuleInput input) =>
        KafkaVersions.Find(input.Related.ClusterOf(topic)?.Spec.Version) is { } version ? [version] : KafkaVersions.All;
}
