using System.Text.RegularExpressions;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>
/// Rates a change of the configuration of a connector. A cause never contains a configured value, which may be a
/// secret. Pure. Source: ConnectorConfig, SinkConnectorConfig, SourceConnectorConfig and Worker of Kafka Connect.
/// </summary>
internal static partial class ConnectorSettingRisks
{
    public const string GroupKey = "consumer.override.group.id";

    private const string Tolerance = "errors.tolerance";

    /// <summary>Returns at most one hazard for each of the changed keys.</summary>
    public static IEnumerable<Hazard> Of(SettingComparison settings, IEnumerable<string> keys) =>
        keys.Select(key => Rate(settings, key)).OfType<Hazard>();

    /// <summary>Returns whether a consumer without a valid offset no longer starts at the oldest record.</summary>
    public static bool SkipsOnReset(SettingComparison settings, string key) =>
        settings.IsChanged(key) && IsSetExcept(settings, key, "earliest", "none");

    private static Hazard? Rate(SettingComparison settings, string key) =>
        key switch
        {
            Tolerance => SkipsIf(settings.Becomes(key, "all"), $"{key}=all"),
            "errors.deadletterqueue.topic.name" => SkipsIf(
                SettingComparison.Has(settings.After, Tolerance, "all")
                    && SettingComparison.Items(settings.After, key) is null or [],
                "the removal of the dead letter queue"
            ),
            GroupKey => RateGroup(settings),
            "topics" => SkipsIf(LosesTopic(settings, key), "the removal of a topic"),
            "consumer.override.auto.offset.reset" => SkipsIf(SkipsOnReset(settings, key), $"a change of {key}"),
            // The consumer would commit records that the sink has not written yet.
            "consumer.override.enable.auto.commit" => SkipsIf(settings.Becomes(key, "true"), $"{key}=true"),
            // The source would commit the offsets of records that Kafka can still lose.
            "producer.override.acks" => SkipsIf(IsSetExcept(settings, key, "all", "-1"), $"a change of {key}"),
            _ when HarmlessKey().IsMatch(key) => null,
            _ when PositionKey().IsMatch(key) => new Hazard(RiskClass.SkippedRecords, $"a change of {key}"),
            // A wrong converter, credential or plugin setting fails the tasks.
            _ => new Hazard(RiskClass.Availability, $"a change of {key}"),
        };

    /// <summary>The offsets of a sink belong to its consumer group, so another group needs an approval.</summary>
    private static Hazard? RateGroup(SettingComparison settings)
    {
        var standard = $"connect-{settings.After.GetValueOrDefault("name")}";
        var group = settings.After.GetValueOrDefault(GroupKey, standard);
        return group == settings.Before.GetValueOrDefault(GroupKey, standard)
            ? null
            : new Hazard(RiskClass.SkippedRecords, $"a change of {GroupKey}")
            {
                Result = Approval.OfSetting("group", group),
            };
    }

    private static Hazard? SkipsIf(bool condition, string cause) =>
        condition ? new Hazard(RiskClass.SkippedRecords, cause) : null;

    private static bool IsSetExcept(SettingComparison settings, string key, params string[] values) =>
        settings.After.ContainsKey(key)
        && !Array.Exists(values, value => SettingComparison.Has(settings.After, key, value));

    private static bool LosesTopic(SettingComparison settings, string key) =>
        (SettingComparison.Items(settings.Before, key) ?? [])
            .Except(SettingComparison.Items(settings.After, key) ?? [], StringComparer.Ordinal)
            .Any();

    /// <summary>Matches the settings of Kafka Connect itself that only tune, log or create topics.</summary>
    [GeneratedRegex(
        @"^(name|tasks\.max|config\.action\.reload|(errors\.(log|retry|deadletterqueue)|topic\.creation)\..*"
            + @"|producer\.override\.(batch\.size|buffer\.memory|client\.id|compression\.type|linger\.ms)"
            + @"|consumer\.override\.(client\.(id|rack)|fetch\..*|max\.partition\.fetch\.bytes|max\.poll\.records))$",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex HarmlessKey();

    /// <summary>
    /// Matches the settings that select records or decide where the connector resumes. A transform can drop records.
    /// The words in the last group are those that plugins commonly use, such as <c>table.include.list</c>.
    /// </summary>
    [GeneratedRegex(
        @"^(connector\.class|file|(transforms|predicates)(\..*)?|.*\.override\.bootstrap\.servers)$"
            + @"|(^|[._-])(include|exclude|whitelist|blacklist|filter|query|offsets?|slot|snapshot\.mode"
            + @"|topics?|tables?)($|[._-])",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex PositionKey();
}
