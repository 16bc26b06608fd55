using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// The configuration of a planned write, with and without its secrets. Connect cannot quote a secret that it has not
/// received, so only the errors for <see cref="WithoutSecrets"/> can be shown. Immutable.
/// </summary>
public sealed class ValidationConfig
{
    private ValidationConfig(
        ImmutableSortedDictionary<string, string> declared,
        ImmutableSortedDictionary<string, string> complete
    )
    {
        Complete = complete;
        WithoutSecrets = declared.RemoveRange(
            from setting in declared
            where HasReference(setting.Value) || LiteralSecrets.IsLikely(setting.Key, setting.Value)
            select setting.Key
        );
        SecretKeys = [.. complete.Keys.Where(key => !WithoutSecrets.ContainsKey(key))];
    }

    /// <summary>What a worker would write, including preserved values. It must be sent only to Kafka Connect.</summary>
    public ImmutableSortedDictionary<string, string> Complete { get; }

    public ImmutableSortedDictionary<string, string> WithoutSecrets { get; }

    /// <summary>The keys whose values are preserved, reference a config provider or look like secrets.</summary>
    public ImmutableArray<string> SecretKeys { get; }

    /// <param name="connector">The manifest that preserves values; null if there is none.</param>
    /// <returns>Null if the effect writes no configuration.</returns>
    public static ValidationConfig? Of(Effect effect, KafkaConnector? connector, ObservedState observed)
    {
        if (effect is ConnectorEffect.CreateConnector create)
            return new ValidationConfig(create.Config, create.Config);
        if (effect is not ConnectorEffect.ConfigureConnector configure)
            return null;
        if (connector is null)
            return new ValidationConfig(configure.Config, configure.Config);
        var view = observed.Connectors.GetValueOrDefault(connector.ConnectKey)?.GetValueOrDefault(configure.Connector);
        var complete = (ConnectorEffect.ConfigureConnector)PreservedConfig.Complete(configure, connector, view);
        return new ValidationConfig(configure.Config, complete.Config);
    }

    /// <summary>
    /// Returns whether an error for <see cref="WithoutSecrets"/> also applies to <see cref="Complete"/>. Kafka's
    /// ConfigDef checks each key by itself, but a missing secret can cause any other error, such as a failed login.
    /// </summary>
    public bool AppliesWithSecrets(ConnectorConfigError error) =>
        SecretKeys.IsEmpty || (error.IsAboutKeyAlone && !SecretKeys.Contains(error.Key));

    /// <summary>
    /// Returns the key of an error for <see cref="Complete"/>. The alias of a transform, a predicate or a topic group
    /// is part of its keys and can come from a secret, so an undeclared key ends before the alias.
    /// </summary>
    public string NameOf(ConnectorConfigError error) =>
        error.Key.Split('.') switch
        {
            _ when Complete.ContainsKey(error.Key) => error.Key,
            [("transforms" or "predicates") and var list, ..] => list,
            ["topic", "creation", ..] => "topic.creation",
            _ => error.Key,
        };

    /// <summary>A reference has a provider. Connectors have variables of their own, such as <c>${topic}</c>.</summary>
    private static bool HasReference(string value) =>
        value.Split("${").Skip(1).Any(rest => rest.Split('}')[0].Contains(':', StringComparison.Ordinal));
}
