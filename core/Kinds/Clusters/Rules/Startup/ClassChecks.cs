using System.Text.RegularExpressions;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Checks of the settings that name Java classes, which a node loads at startup. Only the contents of the official
/// image are known: with another image, plugins or volumes, any well-formed class name passes.
/// </summary>
internal static partial class ClassChecks
{
    private const string AssignorPackage = "org.apache.kafka.coordinator.group.assignor.";
    private const string ProviderPackage = "org.apache.kafka.common.config.provider.";
    private const string ConsumerAssignors = "group.consumer.assignors";
    private const string YammerReporters = "kafka.metrics.reporters";

    /// <summary>Newer releases may have more classes than those listed here.</summary>
    private static readonly ReleaseRange ListedReleases = ReleaseRange.Before(4, 4);

    private static readonly string[] ConsumerClasses =
    [
        AssignorPackage + "UniformAssignor",
        AssignorPackage + "RangeAssignor",
    ];

    private static readonly string[] ProviderClasses =
    [
        ProviderPackage + "EnvVarConfigProvider",
        ProviderPackage + "FileConfigProvider",
        ProviderPackage + "DirectoryConfigProvider",
    ];

    public static IEnumerable<StartupCheck> All =>
        [
            SingleClass("alter.config.policy.class.name"),
            SingleClass("create.topic.policy.class.name"),
            SingleClass("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"),
            SingleClass("remote.log.storage.manager.class.name").When(config => config.IsTiered),
            SingleClass(
                    "remote.log.metadata.manager.class.name",
                    "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager"
                )
                .When(config => config.IsTiered),
            ClassList("metric.reporters", "org.apache.kafka.common.metrics.JmxReporter"),
            new([YammerReporters], FindYammerReporters),
            ClassList(ConsumerAssignors, ConsumerClasses) with
            {
                Releases = ReleaseRange.Before(4, 0),
            },
            ClassList(ConsumerAssignors, ["uniform", "range", .. ConsumerClasses]) with
            {
                Releases = ReleaseRange.From(4, 0),
            },
            ClassList("group.share.assignors", "simple", AssignorPackage + "SimpleAssignor"),
        ];

    /// <summary>Checks the class of each provider in <c>config.providers</c>. Source: KIP-421.</summary>
    public static IEnumerable<Finding> CheckProviders(KafkaCluster cluster)
    {
        var config = new BrokerConfig(cluster);
        foreach (var alias in cluster.Settings().Text("config.providers")?.TrimStart(' ').Split(',') ?? [])
        {
            var name = $"config.providers.{alias}.class";
            if (
                !Settings.HasControlCharacter(name)
                && config.Literal(name) is { } text
                && Find(config, name, [text], ProviderClasses) is { } finding
            )
                yield return finding;
        }
    }

    private static StartupCheck SingleClass(string name, params string[] builtIn) =>
        new([name], config => config.Text(name) is { } text ? Find(config, name, [text], builtIn) : null);

    private static StartupCheck ClassList(string name, params string[] builtIn) =>
        new([name], config => Find(config, name, config.Items(name) ?? [], builtIn));

    /// <summary>Kafka 3.9 skips empty entries in this list. KC-053 denies them for later releases.</summary>
    private static Finding? FindYammerReporters(BrokerConfig config)
    {
        var classes = config.Items(YammerReporters)?.Where(item => item.Length > 0) ?? [];
        return Find(config, YammerReporters, classes, ["kafka.metrics.KafkaCSVMetricsReporter"]);
    }

    private static Finding? Find(BrokerConfig config, string name, IEnumerable<string> classes, string[] builtIn)
    {
        Finding? warning = null;
        var choices = builtIn.Length == 0 ? "Kafka has none built in" : $"built in: {string.Join(", ", builtIn)}";
        foreach (var entry in classes.Except(builtIn, StringComparer.Ordinal))
        {
            if (!ClassName().IsMatch(entry))
                return config.Invalid(name, $"{Print.Value(entry)} is not a fully qualified class name; {choices}");
            if (!HasOfficialClassPath(config.Cluster))
                continue;
            if (IsInKafkaPackage(entry) && ListedReleases.Contains(config.Release))
                return config.Invalid(name, $"Kafka has no plugin {Print.Value(entry)}; {choices}");
            warning ??= Finding.FieldRemark(
                Settings.Path(name),
                $"nodes start only if the image contains {Print.Value(entry)}; set spec.image to such an image"
            );
        }

        return warning?.AsWarning();
    }

    public static bool IsClassName(string text) => ClassName().IsMatch(text);

    public static bool HasOfficialClassPath(KafkaCluster cluster) =>
        cluster.Spec is { Image: null, PluginImages: null or [] } && NodeGroup.Of(cluster, MountsVolumes).Length == 0;

    private static bool MountsVolumes(NodeRole role) => role.Template?.ExtraVolumeMounts is { Count: > 0 };

    private static bool IsInKafkaPackage(string name) =>
        name.StartsWith("org.apache.kafka.", StringComparison.Ordinal)
        || name.StartsWith("kafka.", StringComparison.Ordinal);

    [GeneratedRegex(@"^[\p{L}_$][\w$]*(\.[\p{L}_$][\w$]*)+$")]
    private static partial Regex ClassName();
}
