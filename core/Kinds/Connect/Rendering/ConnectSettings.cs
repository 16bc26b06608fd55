using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect.Rules;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>
/// The configuration of Connect workers, except for the connection to Kafka. <c>@POD@</c> stands for the pod name.
/// Source: https://kafka.apache.org/documentation/#connectconfigs.
/// </summary>
internal static class ConnectSettings
{
    public const string File = "connect.properties";

    /// <summary>
    /// The parent folder of the Secrets that connectors may reference, with one subfolder per Secret.
    /// </summary>
    public const string SecretsFolder = "/var/lib/kafka/secrets";

    public const string PluginsFolder = "/var/lib/kafka/plugins";

    private const string Providers = "config.providers";

    private const string ReplicationFactorSuffix = ".storage.replication.factor";

    private const string MinIsrSuffix = $".storage.{BrokerDefaults.MinIsrName}";

    private const int MaxReplicationFactor = 3;

    private static readonly string[] StorageKinds = ["config", "offset", "status"];

    public static Dictionary<string, string> Build(ConnectIdentity identity)
    {
        var settings = Defaults(identity);
        foreach (var (name, value) in identity.Connect.Spec.Config)
            settings[name] = ExpandSecretPaths(value.Text);
        foreach (var (name, value) in Managed(identity))
            settings[name] = value;
        AddMinIsr(settings, identity.Dependencies.Cluster);
        return settings;
    }

    /// <summary>
    /// Expands <c>${secrets:NAME:KEY}</c> to the full path, because Kafka accepts a path only if its text starts with
    /// an allowed path. Source: KIP-993 and Kafka's AllowedPaths.
    /// </summary>
    public static string ExpandSecretPaths(string value) =>
        value.Replace("${secrets:", $"${{secrets:{SecretsFolder}/", StringComparison.Ordinal);

    /// <summary>
    /// Returns whether a change of the setting restarts the workers. The replication of the storage topics matters only
    /// to the first worker, which creates them, so scaling the brokers restarts no worker.
    /// </summary>
    public static bool RequiresRestart(string name) =>
        !name.EndsWith(ReplicationFactorSuffix, StringComparison.Ordinal)
        && !name.EndsWith(MinIsrSuffix, StringComparison.Ordinal);

    /// <summary>Gives a new storage topic the same minimum of in-sync replicas as a new KafkaTopic (KIP-605).</summary>
    private static void AddMinIsr(Dictionary<string, string> settings, KafkaCluster? cluster)
    {
        if (cluster is null || cluster.Settings().IsSet(BrokerDefaults.MinIsrName))
            return;
        foreach (var storage in StorageKinds)
        {
            if (
                int.TryParse(settings[storage + ReplicationFactorSuffix], CultureInfo.InvariantCulture, out var factor)
                && factor >= BrokerDefaults.Factor
            )
                settings.TryAdd(storage + MinIsrSuffix, BrokerDefaults.MinIsr.ToString(CultureInfo.InvariantCulture));
        }
    }

    private static Dictionary<string, string> Defaults(ConnectIdentity identity)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            // The tasks of a worker that left stay unassigned for this long, even after the worker returns. Kafka's
            // default is 5 minutes, but a restarted pod is back within 1 minute.
            ["scheduled.rebalance.max.delay.ms"] = "60000",
        };
        foreach (var converter in (string[])["key.converter", "value.converter"])
        {
            settings[converter] = "org.apache.kafka.connect.json.JsonConverter";
            if (identity.Dependencies.RegistryUrl is { } registry)
                settings[$"{converter}.schema.registry.url"] = registry;
        }

        // The broker count of an external cluster is unknown, so -1 selects the brokers' default (KIP-605).
        var replicas = identity.Dependencies.Cluster is { } cluster
            ? Math.Min(MaxReplicationFactor, cluster.BrokerCount())
            : -1;
        foreach (var storage in StorageKinds)
            settings[storage + ReplicationFactorSuffix] = replicas.ToString(CultureInfo.InvariantCulture);
        return settings;
    }

    private static IEnumerable<KeyValuePair<string, string>> Managed(ConnectIdentity identity)
    {
        var spec = identity.Connect.Spec;
        yield return new("group.id", identity.Connect.GroupId);
        foreach (var (storage, topic) in StorageKinds.Zip(StorageTopic.Of(spec, identity.Connect.GroupId)))
            yield return new($"{storage}.storage.topic", topic.Name);
        yield return new("listeners", $"http://:{ConnectIdentity.Port}");
        yield return new("rest.advertised.host.name", $"@POD@.{identity.Name}.{identity.Namespace}.svc");
        yield return new(
            "plugin.path",
            spec.Plugins.Count == 0 ? "/opt/kafka/plugins" : $"/opt/kafka/plugins,{PluginsFolder}"
        );
        if (spec.Secrets.Count == 0)
            yield break;
        yield return new(
            Providers,
            spec.Config.TryGetValue(Providers, out var otherProviders) && otherProviders.Text.Trim().Length > 0
                ? $"{otherProviders.Text},secrets"
                : "secrets"
        );
        yield return new(
            $"{Providers}.secrets.class",
            "org.apache.kafka.common.config.provider.DirectoryConfigProvider"
        );
        yield return new($"{Providers}.secrets.param.allowed.paths", SecretsFolder);
    }
}
