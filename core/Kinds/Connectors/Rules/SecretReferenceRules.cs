using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>CT-12 and CN-15: warns about config provider references that the Connect workers cannot resolve.</summary>
internal static partial class SecretReferenceRules
{
    private const string SecretsProvider = "secrets";

    private const string Title = "Secret references can be resolved";

    private const string Why =
        "Connect passes an unresolved reference on as text, so authentication fails at run time. The rule does "
        + "not check that the Secret or the key exists. On an ExternalKafkaConnect, it warns about "
        + "${secrets:NAME:KEY}, but not about Strimzi's form with a namespace.";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>("CT-12", Severity.Warn, Title, Why, (connector, input) =>
            connector.Policy.MountsSecrets
                ? CheckReferences(connector.Spec.Config, input.Related.ConnectOf(connector))
                : CheckExternalReferences(connector.Spec.Config)
        ),
        Rule.State<KafkaConnect>("CN-15", Severity.Warn, Title, Why, (connect, _) =>
            CheckReferences(connect.Spec.Config, connect)
        ),
    ];

    /// <summary>Checks every reference in a configuration.</summary>
    /// <param name="connect">The KafkaConnect. If it is null because it is unknown, only the syntax is checked.</param>
    private static IEnumerable<Finding> CheckReferences(
        IReadOnlyDictionary<string, ConfigValue> config,
        KafkaConnect? connect
    ) =>
        from setting in config
        // A literal password can look like a reference, and the message would print a part of it.
        where setting.Value is not null && !LiteralSecrets.IsCertain(setting.Key, setting.Value.Text)
        from reference in ReferenceRegex().Matches(setting.Value.Text)
        let problem = FindProblem(
            setting.Key,
            reference.Groups["provider"].Value,
            reference.Groups["rest"].Value,
            connect
        )
        where problem is not null
        select Finding.FieldRemark(Settings.Path(setting.Key), problem);

    /// <summary>
    /// Finds references in the form of a KafkaConnect. They may still be right, because Strimzi's provider is often
    /// named <c>secrets</c>. Its usual form <c>NAMESPACE/NAME:KEY</c> is not reported.
    /// </summary>
    private static IEnumerable<Finding> CheckExternalReferences(IReadOnlyDictionary<string, ConfigValue> config) =>
        from setting in config
        where
            ReferenceRegex()
                .Matches(setting.Value?.Text ?? "")
                .Any(reference =>
                    reference.Groups["provider"].Value == SecretsProvider
                    && !reference.Groups["rest"].Value.Contains('/', StringComparison.Ordinal)
                )
        select Finding.FieldRemark(
            Settings.Path(setting.Key),
            "GitOpsKafka mounts no Secret in an ExternalKafkaConnect and sends this reference unchanged; "
                + "use a config provider that its workers have, or move the key to spec.preservedConfig"
        );

    private static string? FindProblem(string setting, string provider, string rest, KafkaConnect? connect)
    {
        var customProviders = connect is null ? null : new Settings(connect.Spec.Config).Items("config.providers");
        if (customProviders?.Contains(provider, StringComparer.Ordinal) == true)
            return null;
        if (provider == SecretsProvider)
            return FindSecretProblem(rest.Split(':'), connect);

        // Connectors also use ${...} for their own templates, so only a credential is expected to name a provider.
        if (connect is null || !LiteralSecrets.IsCredentialName(setting))
            return null;
        return $"KafkaConnect {Print.Value(connect.Metadata.Name)} has no config provider {Print.Value(provider)}; "
            + "use ${secrets:NAME:KEY}, or add the provider to its config.providers";
    }

    private static string? FindSecretProblem(string[] parts, KafkaConnect? connect)
    {
        if (parts is not [{ Length: > 0 } name, { Length: > 0 }] || name.Contains('/', StringComparison.Ordinal))
            return "a Secret reference must have the form ${secrets:NAME:KEY}";
        if (connect is null || (connect.Spec.Secrets ?? []).Any(secret => secret?.Name == name))
            return null;
        return $"KafkaConnect {Print.Value(connect.Metadata.Name)} does not mount Secret {Print.Value(name)}; "
            + "add the Secret to its spec.secrets";
    }

    [GeneratedRegex(@"\$\{(?<provider>[^{}:]*):(?<rest>[^{}]*)\}", RegexOptions.ExplicitCapture)]
    private static partial Regex ReferenceRegex();
}
