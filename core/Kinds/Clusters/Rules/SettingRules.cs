using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// KC-050 to KC-054 validate each setting separately. A setting violates at most one of them: the first that applies.
/// KC-132 rejects secrets in the configuration.
/// </summary>
internal static class SettingRules
{
    // Thousands of unknown settings are not typos, and searching for a suggestion for each would take seconds.
    private const int MaxSuggestions = 10;

    /// <summary>
    /// Settings that Kafka documents but passes on to its authorizer, config providers and tiered storage plugins.
    /// </summary>
    private static readonly string[] PluginPrefixes =
    [
        "allow.everyone.if.no.acl.found",
        "config.providers",
        "rlmm.config.",
        "rsm.config.",
    ];

    private static readonly string[] RetentionNames =
    [
        "log.retention.ms",
        "log.retention.minutes",
        "log.retention.hours",
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-050",
            Severity.Deny,
            "Configuration keys that GitOpsKafka manages are not set",
            "Your value would conflict with the generated one, and the node might not reach the other nodes.",
            (cluster, _) =>
                FindSettings(cluster, SettingClass.Managed)
                    .Select(setting => Finding.Forbidden(setting.Path, "managed by the operator; remove it"))
        ),
        Rule.State<KafkaCluster>(
            "KC-051",
            Severity.Deny,
            "Configuration keys still exist in this Kafka version",
            "Kafka silently ignores a removed key, so the behavior that it configured is lost.",
            (cluster, _) =>
                FindSettings(cluster, SettingClass.Removed)
                    .Select(setting => Finding.Forbidden(setting.Path, DescribeRemoval(setting.RemovedDefinition!)))
        ),
        Rule.State<KafkaCluster>(
            "KC-052",
            Severity.Warn,
            "Configuration keys are known to Kafka",
            "Kafka ignores a misspelled key. "
                + "This is only a warning because the keys of plugins are also unknown to Kafka.",
            (cluster, _) =>
                FindSettings(cluster, SettingClass.Unknown)
                    .Where(setting =>
                        !Array.Exists(PluginPrefixes, prefix =>
                            setting.Name.StartsWith(prefix, StringComparison.Ordinal)
                        )
                    )
                    .Select(
                        (setting, index) =>
                            Finding.FieldRemark(
                                setting.Path,
                                "unknown for Kafka "
                                    + $"{cluster.VersionOrNewest().Minor}{(index < MaxSuggestions ? Suggestion(cluster, setting.Name) : "")}"
                            )
                    )
        ),
        Rule.State<KafkaCluster>(
            "KC-053",
            Severity.Deny,
            "Configuration values have the right type and range",
            "Kafka does not start with an invalid value.",
            (cluster, _) =>
                FindSettings(cluster, SettingClass.Known)
                    .Select(setting => SettingCheck.Check(setting.Definition!, setting.Path, setting.Text))
                    .OfType<Finding>()
                    .Concat(CheckRetentionNotZero(cluster))
        ),
        Rule.State<KafkaCluster>(
            "KC-054",
            Severity.Deny,
            "The configuration has no line breaks or control characters",
            "A line break would inject additional keys into server.properties.",
            (cluster, _) =>
                FindSettings(cluster, SettingClass.HasControlCharacters)
                    .Select(setting =>
                        Finding.InvalidWithoutValue(
                            setting.Path,
                            setting.Name.Concat(setting.Text).Any(c => c is '\n' or '\r')
                                ? "contains a line break"
                                : "contains a control character"
                        )
                    )
        ),
        Rule.State<KafkaCluster>(
            "KC-132",
            Severity.Deny,
            "The configuration contains no literal secrets",
            "Anyone who can read the manifest, the audit log or the node configuration would see the secret.",
            (cluster, _) => Classify(cluster).Select(FindSecret).OfType<Finding>()
        ),
        .. Core.Kinds.Clusters.Rules.Startup.StartupRules.All,
    ];

    private static IEnumerable<ClassifiedSetting> FindSettings(KafkaCluster cluster, SettingClass settingClass) =>
        Classify(cluster).Where(setting => setting.Class == settingClass);

    private static IEnumerable<ClassifiedSetting> Classify(KafkaCluster cluster)
    {
        var version = cluster.VersionOrNewest();
        return from setting in cluster.Spec.Config
            where setting.Value is not null
            select ClassifiedSetting.Classify(version, setting.Key, setting.Value.Text);
    }

    /// <summary>For a plugin's setting, only the name indicates whether the value is a secret.</summary>
    private static Finding? FindSecret(ClassifiedSetting setting) =>
        setting.Class switch
        {
            SettingClass.Unknown => PluginRules.FindSecret(setting.Path, setting.Name, setting.Text),
            SettingClass.Known
                when SecretSettings.ContainsLiteralSecret(setting.Name, setting.Definition, setting.Text) =>
                PluginRules.Secret(setting.Path, setting.Text),
            _ => null,
        };

    /// <summary>
    /// Reports a retention of 0, which means "no limit" in many other systems. Source:
    /// <c>KafkaConfig.validateValues</c>, which checks the finest unit that is set.
    /// </summary>
    private static IEnumerable<Finding> CheckRetentionNotZero(KafkaCluster cluster) =>
        cluster.RetentionMs() != 0
            ? []
            : RetentionNames
                .Where(name => cluster.Settings().Number(name) == 0)
                .Take(1)
                .Select(name => Finding.Invalid(Settings.Path(name), "0", "must be at least 1, or -1 for no limit"));

    private static string DescribeRemoval(SettingDefinition definition) =>
        definition.RemovedIn is { } release
            ? $"removed in Kafka {release}"
            : $"removed after Kafka {definition.Minors[^1]}";

    private static string Suggestion(KafkaCluster cluster, string name) =>
        SettingSuggestion.Nearest(SettingScope.Broker, cluster.VersionOrNewest(), name) is { } nearest
            ? $"; did you mean \"{nearest}\"?"
            : "";
}
