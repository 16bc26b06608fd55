using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-178, KC-181 and KC-182: listeners with custom authentication.</summary>
internal static class CustomListenerRules
{
    private const string TokenValidator = "oauthbearer.sasl.server.callback.handler.class";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-178",
            Severity.Deny,
            "A listener with custom authentication verifies its clients, and its settings contain no secret",
            "By default, Kafka accepts anonymous clients, unsigned tokens and the certificates of every public CA. "
                + "Anyone who can read the manifest would see a secret in it.",
            (cluster, _) =>
                ListenerRules.ListenersOf(cluster, listener => listener.Authentication is not null).SelectMany(Check)
        ),
        Rule.State<KafkaCluster>(
            "KC-181",
            Severity.Deny,
            "Each reference in the settings of a custom listener has a config provider, and its variable exists",
            "Kafka keeps an unresolved reference as text. That text would be a password that is stored in Git.",
            CheckReferences
        ),
        Rule.State<KafkaCluster>(
            "KC-182",
            Severity.Warn,
            "A custom listener does not give a client the name of an internal user",
            "The nodes and GitOpsKafka are super users, and GitOpsKafka cannot check which names a plugin returns.",
            CheckNames
        ),
    ];

    private static IEnumerable<Finding> Check(ListenerEntry entry)
    {
        var path = entry.Path.Field("authentication").Field("config");
        var authentication = entry.Listener.Authentication!;
        if (authentication.Type != ListenerAuthenticationType.Custom)
            return authentication.Config is null ? [] : [Finding.Forbidden(path, "requires type \"custom\"")];

        var settings = CustomAuthentication.SettingsOf(entry.Listener);
        return
        [
            .. from key in authentication.Config?.Keys ?? []
            where CustomAuthentication.IsManaged(key)
            select Finding.Forbidden(
                path.Key(key),
                "GitOpsKafka manages the certificate; use external.certificateAndKey"
            ),
            .. settings
                .Select(setting => CheckText(path.Key(setting.Key), setting.Key, setting.Value))
                .OfType<Finding>(),
            .. settings.TryGetValue(CustomAuthentication.Mechanisms, out var mechanisms)
                ? CheckMechanisms(path, mechanisms, settings)
                : CheckCertificates(path, entry.Listener, settings),
        ];
    }

    /// <summary>A value can have several lines, as JAAS entries and certificates do.</summary>
    private static Finding? CheckText(FieldPath path, string key, string value)
    {
        if (Settings.HasControlCharacter(key + value.ReplaceLineEndings(" ")))
            return Finding.InvalidWithoutValue(path, "contains a control character");
        if (CustomAuthentication.HasCredential(key, value))
            return PluginRules.Secret(path, value);
        if (key.EndsWith("sasl.jaas.config", StringComparison.Ordinal) && value.TrimEnd() is not [.., ';' or '}'])
            return Finding.InvalidWithoutValue(path, "must end with a semicolon");
        return key.StartsWith("listener.name.", StringComparison.Ordinal)
            ? Finding.Forbidden(path, "remove the prefix listener.name.NAME., which GitOpsKafka adds")
            : PluginRules.FindSecret(path, key, value);
    }

    private static IEnumerable<Finding> CheckMechanisms(
        FieldPath path,
        string list,
        Dictionary<string, string> settings
    )
    {
        var mechanisms = list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        if (mechanisms.Length == 0)
            yield return Finding.Required(path.Key(CustomAuthentication.Mechanisms), "a mechanism such as PLAIN");
        foreach (
            var jaas in mechanisms.Select(name => $"{name.ToLowerInvariant()}.sasl.jaas.config").Except(settings.Keys)
        )
            yield return Finding.Required(path.Key(jaas), "the login module, without which the brokers do not start");
        if (mechanisms.Contains("OAUTHBEARER", StringComparer.OrdinalIgnoreCase) && !VerifiesTokens(settings))
            yield return Finding.Required(path.Key(TokenValidator), "Kafka's default handler accepts unsigned tokens");
    }

    private static IEnumerable<Finding> CheckCertificates(
        FieldPath path,
        Listener listener,
        Dictionary<string, string> settings
    )
    {
        if (!listener.Tls || settings.GetValueOrDefault("ssl.client.auth") != "required")
            yield return Finding.Required(
                path,
                $"set {CustomAuthentication.Mechanisms}, or set ssl.client.auth to required on a listener with TLS"
            );
        else if (!HasValue(settings, "ssl.truststore.location") && !HasValue(settings, "ssl.truststore.certificates"))
            yield return Finding.Required(
                path.Key("ssl.truststore.location"),
                "without a truststore, Kafka accepts the certificates of every public CA"
            );
    }

    private static IEnumerable<Finding> CheckReferences(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.ListenersOf(cluster)
        from reference in ProviderReference.Of(cluster, entry.Listener)
        from problem in FindProblems(reference, cluster)
        select Finding.Forbidden(entry.Path.Field("authentication").Field("config").Key(reference.Setting), problem);

    private static IEnumerable<string> FindProblems(ProviderReference reference, KafkaCluster cluster)
    {
        if (reference is { Provider: null, Alias: var alias })
            return [$"needs the provider {alias}; list it in config.providers, and set config.providers.{alias}.class"];

        return from pool in NodeGroup.BrokerPools(cluster)
            where reference.IsVariable && pool.Role.Replicas > 0
            where pool.Role.Template?.ExtraEnv?.Any(variable => variable?.Name == reference.Key) != true
            select $"needs the variable {Print.Value(reference.Key)}; add it to {pool.Path}.template.extraEnv";
    }

    /// <summary>Without mapping rules, the name of a certificate is its whole subject.</summary>
    private static IEnumerable<Finding> CheckNames(KafkaCluster cluster, RuleInput input) =>
        from entry in cluster.Spec.Authorization is null ? [] : ListenerRules.ListenersOf(cluster)
        where
            CustomAuthentication.UsesSasl(entry.Listener)
            || CustomAuthentication.SettingsOf(entry.Listener).ContainsKey("ssl.principal.mapping.rules")
        select Finding.FieldRemark(
            entry.Path.Field("authentication"),
            $"a client named {Principals.Node} or {Principals.Operator}, with or without a leading space, can be a "
                + "super user; make sure that this listener accepts no such name"
        );

    private static bool VerifiesTokens(Dictionary<string, string> settings) =>
        HasValue(settings, TokenValidator)
        && !settings[TokenValidator].Contains("OAuthBearerUnsecuredValidator", StringComparison.Ordinal);

    private static bool HasValue(Dictionary<string, string> settings, string key) =>
        !string.IsNullOrWhiteSpace(settings.GetValueOrDefault(key));
}
