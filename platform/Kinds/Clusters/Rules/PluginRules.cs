using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Kinds.Clusters.Rules.Startup;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.General;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>KC-173 to KC-175: the plugins of the nodes, and the fields that use them.</summary>
internal static class PluginRules
{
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
            "A custom authorizer names a class that the nodes have",
            "Nodes do not start without their authorizer.",
            CheckAuthorizer
        ),
    ];

    private static IEnumerable<Finding> CheckTieredStorage(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.TieredStorage is not { } storage)
            yield break;
        var path = FieldPath.Spec.Field("tieredStorage");
        if (CheckClass(path, storage.ClassName, cluster) is { } finding)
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
            else if (LiteralSecrets.IsLikely(key, value.Text))
                yield return FindSecret(entry, LiteralSecrets.IsCertain(key, value.Text)).WithHiddenValue(value.Text);
        }
    }

    private static Finding FindSecret(FieldPath path, bool isCertain)
    {
        const string Remedy = "use a reference such as ${env:NAME}, and list the provider in config.providers";
        return isCertain
            ? Finding.InvalidWithoutValue(path, $"is a secret; {Remedy}")
            : Finding.InvalidWithoutValue(path, $"may be a secret; {Remedy}").AsWarning();
    }

    private static IEnumerable<Finding> CheckAuthorizer(KafkaCluster cluster, RuleInput input)
    {
        var path = FieldPath.Spec.Field("authorization");
        var finding = cluster.Spec.Authorization switch
        {
            { Type: AuthorizationType.Custom } custom => CheckClass(path, custom.ClassName, cluster),
            { ClassName: not null } => Finding.Forbidden(path.Field("className"), "needs type: custom"),
            _ => null,
        };
        return finding is null ? [] : [finding];
    }

    private static Finding? CheckClass(FieldPath owner, string? name, KafkaCluster cluster)
    {
        var path = owner.Field("className");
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
