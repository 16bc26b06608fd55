using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>CT-04 and CN-12: rejects literal secrets in a KafkaConnector or KafkaConnect.</summary>
internal static class ConnectorSecretRules
{
    private const string Remedy = "use a ${secrets:NAME:KEY} reference";
    private const string ExternalRemedy =
        "use a config provider of the Connect workers, such as ${file:PATH:KEY}, or move the key to "
        + "spec.preservedConfig";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>(
            "CT-04",
            Severity.Deny,
            "The configuration contains no literal secrets",
            "Anyone who can read the manifest or the audit log, or reach the Connect REST API, would see the secret.",
            (connector, _) =>
                CheckConfigHasNoSecrets(connector.Spec.Config, connector.Policy.MountsSecrets ? Remedy : ExternalRemedy)
                    .Concat(CheckConfigHasNoMasks(connector.Spec.Config))
        ),
        Rule.State<KafkaConnect>(
            "CN-12",
            Severity.Deny,
            "The configuration and plugin URLs contain no literal secrets",
            "Anyone who can read the manifest, the audit log or the worker configuration would see the secret.",
            (connect, _) =>
                CheckConfigHasNoSecrets(connect.Spec.Config, Remedy)
                    .Concat(CheckPluginUrlsHaveNoSecrets(connect.Spec.Plugins))
        ),
    ];

    private static IEnumerable<Finding> CheckConfigHasNoSecrets(
        IReadOnlyDictionary<string, ConfigValue> config,
        string remedy
    )
    {
        foreach (
            var (name, value) in config.Where(entry =>
                entry.Value is not null && LiteralSecrets.IsLikely(entry.Key, entry.Value.Text)
            )
        )
        {
            var finding = Finding.Invalid(Settings.Path(name), Print.Redacted, remedy).WithHiddenValue(value.Text);
            yield return LiteralSecrets.IsCertain(name, value.Text) ? finding : finding.AsWarning();
        }
    }

    /// <summary>Only warns, because a transform can have such a text as its real value.</summary>
    private static IEnumerable<Finding> CheckConfigHasNoMasks(IReadOnlyDictionary<string, ConfigValue> config) =>
        from setting in config
        let text = setting.Value?.Text ?? ""
        where MaskedValues.IsMask(setting.Key, text) && !LiteralSecrets.IsLikely(setting.Key, text)
        select Finding
            .FieldRemark(
                Settings.Path(setting.Key),
                "looks like the mask of a secret, and would replace that secret; use a config provider reference"
            )
            .AsWarning();

    private static IEnumerable<Finding> CheckPluginUrlsHaveNoSecrets(IReadOnlyList<FetchedPlugin>? plugins) =>
        from plugin in (plugins ?? []).Index()
        from artifact in (plugin.Item?.Artifacts ?? []).Index()
        where artifact.Item?.Url is { } url && LiteralSecrets.IsEmbeddedIn(url)
        select Finding
            .InvalidWithoutValue(
                FieldPath
                    .Spec.Field("plugins")
                    .Index(plugin.Index)
                    .Field("artifacts")
                    .Index(artifact.Index)
                    .Field("url"),
                "must not contain a password; use a URL that needs no authentication, or an image that "
                    + "contains the plugin"
            )
            .WithHiddenValue(artifact.Item.Url);
}
