using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-173 to KC-175, KC-179 and KC-180: the plugins of the nodes, and the fields that use them.</summary>
internal static class PluginRules
{
    private const string SecretRemedy =
        "use a reference such as ${env:NAME}, and list the provider in config.providers";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-173",
            Severity.Deny,
            PluginImageChecks.Title,
            PluginImageChecks.Rationale,
            (cluster, _) =>
                cluster.Spec.PluginImages is { } plugins
                    ? PluginImageChecks.Check(plugins, NodeGroup.Of(cluster).Select(nodes => nodes.Role.Template))
                    : []
        ),
        Rule.State<KafkaCluster>(
            "KC-174",
            Severity.Deny,
            "tieredStorage names a plugin that the brokers have, and does not conflict with spec.config",
            "Brokers do not start without the plugin, and anyone who can read the manifest would see a secret in it.",
            CheckTieredStorage
        ),
        Rule.State<KafkaCluster>(
            "KC-175",
            Severity.Deny,
            "A custom authorizer or principal builder names a class that the nodes have",
            "Nodes do not start without these classes.",
            CheckAuthorizer
        ),
        Rule.Transition<KafkaCluster>(
            "KC-179",
            Severity.Deny,
            "The principal builder is immutable",
            "Brokers forward requests with the principal in the builder's format. During a rolling restart, the "
                + "controllers could not read it.",
            CheckBuilderUnchanged
        ),
        Rule.State<KafkaCluster>(
            "KC-180",
            Severity.Deny,
            PluginImageChecks.ReporterTitle,
            PluginImageChecks.ReporterRationale,
            (cluster, _) =>
                PluginImageChecks.CheckReporter(
                    cluster.Spec.Metrics,
                    cluster.Spec.PluginImages?.Where(plugin => plugin?.Name != cluster.Spec.TieredStorage?.Plugin),
                    cluster.Spec.Config
                )
        ),
    ];

    private static IEnumerable<Finding> CheckTieredStorage(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.TieredStorage is not { } storage)
            yield break;
        var path = FieldPath.Spec.Field("tieredStorage");
        if (CheckClass(path.Field("className"), storage.ClassName, cluster) is { } finding)
            yield return finding;
        if (storage is { Plugin: not null, ClassPath: not null })
            yield return Finding.Forbidden(path.Field("classPath"), "cannot be combined with plugin");
        if (storage.Plugin is { } name && cluster.Spec.PluginImages?.Any(plugin => plugin?.Name == name) != true)
            yield return Finding.NotFound(path.Field("plugin"), Print.Value(name), "add it to spec.pluginImages");
        foreach (var (setting, _) in TieredStorageSettings.OfPlugin(storage))
        {
            if (cluster.Spec.Config.ContainsKey(setting))
                yield return Finding.Forbidden(Settings.Path(setting), "is set by spec.tieredStorage; remove it");
        }

        foreach (var (key, value) in storage.Config?.Where(setting => setting.Value is not null) ?? [])
        {
            var entry = path.Field("config").Key(key);
            if (Settings.HasControlCharacter(key + value.Text))
                yield return Finding.InvalidWithoutValue(entry, "contains a line break or a control character");
            else if (key.StartsWith("rsm.config.", StringComparison.Ordinal))
                yield return Finding.Forbidden(entry, "remove the prefix rsm.config., which GitOpsKafka adds");
            else if (FindSecret(entry, key, value.Text) is { } secret)
                yield return secret;
        }
    }

    /// <summary>Checks that a setting of a plugin has no literal secret.</summary>
    public static Finding? FindSecret(FieldPath path, string key, string value)
    {
        if (!LiteralSecrets.IsLikely(key, value))
            return null;
        return LiteralSecrets.IsCertain(key, value)
            ? Secret(path, value)
            : Finding.InvalidWithoutValue(path, $"may be a secret; {SecretRemedy}").WithHiddenValue(value).AsWarning();
    }

    public static Finding Secret(FieldPath path, string value) =>
        Finding.InvalidWithoutValue(path, $"is a secret; {SecretRemedy}").WithHiddenValue(value);

    private static IEnumerable<Finding> CheckAuthorizer(KafkaCluster cluster, RuleInput input)
    {
        var path = FieldPath.Spec.Field("authorization");
        var finding = cluster.Spec.Authorization switch
        {
            { Type: AuthorizationType.Custom } custom => CheckClass(path.Field("className"), custom.ClassName, cluster),
            { ClassName: not null } => Finding.Forbidden(path.Field("className"), "needs type: custom"),
            _ => null,
        };
        if (cluster.Spec.Authorization?.PrincipalBuilderClass is { } builder)
            finding ??= CheckClass(path.Field("principalBuilderClass"), builder, cluster);
        return finding is null ? [] : [finding];
    }

    private static IEnumerable<Finding> CheckBuilderUnchanged(KafkaCluster old, KafkaCluster cluster, RuleInput input)
    {
        if (old.Spec.Authorization?.PrincipalBuilderClass != cluster.Spec.Authorization?.PrincipalBuilderClass)
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("authorization").Field("principalBuilderClass"),
                "cannot change after creation; create a new cluster and move the data"
            );
    }

    private static Finding? CheckClass(FieldPath path, string? name, KafkaCluster cluster)
    {
        if (string.IsNullOrEmpty(name))
            return Finding.Required(path, "the Java class of the plugin");
        if (!ClassChecks.IsClassName(name))
            return Finding.Invalid(path, Print.Value(name), "must be a fully qualified class name");
        return ClassChecks.HasOfficialClassPath(cluster)
            ? Finding.Invalid(
                path,
                Print.Value(name),
                "Kafka's image has no plugins; set spec.pluginImages or spec.image"
            )
            : null;
    }
}
