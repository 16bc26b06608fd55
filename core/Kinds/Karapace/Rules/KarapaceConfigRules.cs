using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>RP-131: validates the configuration of a SchemaRegistry or RestProxy against Karapace's keys.</summary>
internal static class KarapaceConfigRules
{
    private const string EnforceAzpKey = "sasl_oauthbearer_enforce_azp";

    private const string ClientIdKey = "sasl_oauthbearer_client_id";

    public static IEnumerable<Rule> All { get; } =
    [
        HttpServiceRule.Deny(
            "RP-131",
            "Karapace accepts the configuration",
            "Karapace fails on an invalid value. It ignores an unknown key, which causes only a warning.",
            (service, _) => Check(service.Resource)
        ),
    ];

    private static IEnumerable<Finding> Check(Resource resource) =>
        resource switch
        {
            SchemaRegistry registry => CheckServerConfig(registry.Spec, isRegistry: true),
            RestProxy { Spec: var spec } =>
            [
                .. CheckServerConfig(spec, isRegistry: false),
                .. CheckClientConfig("producer", spec.Producer.Config, KarapaceEnvironment.ProducerSettings),
                .. CheckClientConfig("consumer", spec.Consumer.Config, KarapaceEnvironment.ConsumerSettings),
            ],
            _ => [],
        };

    private static IEnumerable<Finding> CheckServerConfig(HttpService spec, bool isRegistry)
    {
        foreach (var (key, value) in spec.Config)
        {
            if (KarapaceCatalog.Find(key, isRegistry) is not { } type)
                yield return UnknownKey(key);
            else if (CheckValue(Settings.Path(key), key, value, type) is { } finding)
                yield return finding;
        }

        if (LacksClientId(spec))
            yield return Finding.Required(Settings.Path(ClientIdKey), $"{EnforceAzpKey} is true");
    }

    /// <summary>
    /// Returns whether a required client ID is missing. This is the only cross-key check that Karapace enforces when it
    /// loads its configuration.
    /// </summary>
    private static bool LacksClientId(HttpService spec)
    {
        string? Value(string key) =>
            spec
                .Config.FirstOrDefault(setting => setting.Key.Equals(key, StringComparison.OrdinalIgnoreCase))
                .Value?.Text;

        return Value(EnforceAzpKey) is { } enforced
            && KarapaceValueType.True.Accepts(enforced)
            && string.IsNullOrEmpty(Value(ClientIdKey))
            && !(spec.Template?.ExtraEnv ?? []).Any(variable =>
                variable?.Name == KarapaceEnvironment.NameOf(ClientIdKey)
            );
    }

    /// <summary>
    /// Validates the values of a producer or consumer configuration. RP-103 reports the keys that Karapace does not
    /// support.
    /// </summary>
    private static IEnumerable<Finding> CheckClientConfig(
        string client,
        IReadOnlyDictionary<string, ConfigValue> config,
        IReadOnlyDictionary<string, string> keys
    )
    {
        foreach (var (name, value) in config)
        {
            if (!keys.TryGetValue(name, out var key) || KarapaceCatalog.Find(key, isRegistry: false) is not { } type)
                continue;
            if (CheckValue(FieldPath.Spec.Field(client).Field("config").Key(name), name, value, type) is { } finding)
                yield return finding;
        }
    }

    private static Finding UnknownKey(string key)
    {
        var remedy = WordSuggestion.FindClosest(key, KarapaceCatalog.Keys) is { } nearest
            ? $"did you mean {Print.Value(nearest)}?"
            : "remove it unless your image supports it";
        return Finding
            .FieldRemark(Settings.Path(key), $"Karapace {KarapaceCatalog.Version} ignores this unknown key; {remedy}")
            .AsWarning();
    }

    /// <summary>Validates a value against its type. Karapace treats an empty value as unset.</summary>
    private static Finding? CheckValue(FieldPath path, string key, ConfigValue? value, KarapaceValueType type)
    {
        if (value is not { Text: { Length: > 0 } text } || type.Accepts(text))
            return null;
        // JSON values can hold credentials, such as the Sentry DSN.
        var isHidden = type == KarapaceValueType.JsonObject || SecretSettings.ContainsLiteralSecret(key, null, text);
        return isHidden
            ? Finding.InvalidWithoutValue(path, $"must be {type.Expected}")
            : Finding.Invalid(path, Print.Value(text), $"must be {type.Expected}");
    }
}
