using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>
/// RP-103, RP-104 and SR-10: rejects options that a manifest can express but Karapace does not support. The
/// planner runs these rules again and blocks a resource that bypassed them, so that users cannot rely on an ignored
/// option.
/// </summary>
internal static class KarapaceRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        HttpServiceRule.Deny(
            "RP-103",
            "Only features that Karapace supports are configured",
            "An unsupported option would be silently ignored, or would stop the pods from working.",
            (service, _) =>
                service.Spec is RestProxySpec proxy
                    ? CheckProxyFeatures(proxy)
                    : CheckRegistryFeatures((SchemaRegistrySpec)service.Spec)
        ),
        HttpServiceRule.Deny(
            "RP-104",
            "Configuration keys that GitOpsKafka manages are not set",
            "Each key becomes an environment variable of the pods, "
                + "and Kubernetes does not accept the same variable twice.",
            CheckManagedKeys
        ),
        Mode<SchemaRegistry>(registry => registry.Spec.Mode),
    ];

    public static Rule Mode<T>(Func<T, SchemaMode?> modeOf)
        where T : Resource =>
        Rule.State<T>(
            "SR-10",
            Severity.Deny,
            "The mode is READWRITE",
            "Karapace supports no other mode, so the registry would still accept writes as usual.",
            (resource, _) => CheckMode(modeOf(resource))
        );

    private static IEnumerable<Finding> CheckRegistryFeatures(SchemaRegistrySpec spec)
    {
        if (spec.Authentication is { Type: not HttpAuthenticationType.Basic and var type })
            yield return Finding.Invalid(
                FieldPath.Spec.Field("authentication").Field("type"),
                Print.Value(Print.EnumValue(type)),
                "must be basic, because a schema registry has its own list of users"
            );
        // The pods call each other, and GitOpsKafka calls them, without a certificate from one of the client CAs.
        if (spec.Tls is { ClientCertificates: ClientCertificateUse.Required })
            yield return Finding.Invalid(
                FieldPath.Spec.Field("tls").Field("clientCertificates"),
                Print.Value("required"),
                "must be none or requested, because the pods could not connect to each other"
            );
    }

    private static IEnumerable<Finding> CheckProxyFeatures(RestProxySpec spec)
    {
        if (spec.Authentication is { Type: not HttpAuthenticationType.Kafka and var type })
            yield return Finding.Invalid(
                FieldPath.Spec.Field("authentication").Field("type"),
                Print.Value(Print.EnumValue(type)),
                "must be kafka, because the clients of a REST proxy authenticate as KafkaUsers"
            );
        if (spec is { Authentication: not null, UserRef: not null })
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("userRef"),
                "cannot be combined with spec.authentication, because clients use their own credentials; remove it"
            );
        foreach (
            var finding in CheckClientKeys("producer", spec.Producer.Config, KarapaceEnvironment.ProducerSettings)
                .Concat(CheckClientKeys("consumer", spec.Consumer.Config, KarapaceEnvironment.ConsumerSettings))
        )
            yield return finding;
    }

    private static IEnumerable<Finding> CheckClientKeys(
        string client,
        IReadOnlyDictionary<string, ConfigValue> config,
        IReadOnlyDictionary<string, string> supportedKeys
    ) =>
        config
            .Keys.Where(name => !supportedKeys.ContainsKey(name))
            .Select(name =>
                Finding.Forbidden(
                    FieldPath.Spec.Field(client).Field("config").Key(name),
                    $"only {string.Join(", ", supportedKeys.Keys)} can be set"
                )
            );

    /// <summary>
    /// Finds keys and variables that conflict with a generated environment variable. Some variables depend on the
    /// cluster, the user or the registry, and are checked only if that resource is known.
    /// </summary>
    private static IEnumerable<Finding> CheckManagedKeys(KarapaceIdentity identity, RuleInput input)
    {
        var (resource, related) = (identity.Resource, input.Related);
        var dependencies = new KarapaceRelatedResources(
            related.FindSiblingCluster(resource, identity.Spec.ClusterRef.Name) ?? new KafkaCluster(),
            identity.Spec.UserRef is { } user ? related.FindSibling<KafkaUser>(resource, user.Name) : null,
            identity.Spec is RestProxySpec { SchemaRegistryRef: { } registry }
                ? related.FindSibling<SchemaRegistry>(resource, registry.Name)
                : null
        );
        var listener = dependencies.ListenerFor(identity)
            ?? new ListenerView(new ClusterIdentity(dependencies.Cluster, ""), Listener.Plain);
        var usedVariables = KarapaceEnvironment
            .Variables(identity, dependencies, listener)
            .Select(variable => KarapaceEnvironment.Prefix + variable.Name)
            .ToHashSet(StringComparer.Ordinal);
        foreach (
            var key in identity
                .Spec.Config.Keys.Order(StringComparer.Ordinal)
                .Where(key => !usedVariables.Add(KarapaceEnvironment.NameOf(key)))
        )
            yield return Finding.Forbidden(Settings.Path(key), "managed by GitOpsKafka; remove it");
        foreach (
            var (index, variable) in (identity.Spec.Template?.ExtraEnv ?? [])
                .Index()
                .Where(entry => entry.Item is not null && usedVariables.Contains(entry.Item.Name))
        )
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("template").Field("extraEnv").Index(index).Field("name"),
                $"{Print.Value(variable.Name)} is already set by GitOpsKafka or by spec.config; remove it"
            );
    }

    private static IEnumerable<Finding> CheckMode(SchemaMode? mode)
    {
        if (mode is SchemaMode.ReadOnly or SchemaMode.Import)
            yield return Finding.Invalid(
                FieldPath.Spec.Field("mode"),
                Print.Value(Print.EnumValue(mode.Value)),
                "only READWRITE is supported; remove the field"
            );
    }
}
