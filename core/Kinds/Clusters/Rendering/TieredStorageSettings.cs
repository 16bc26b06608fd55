using GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>Translates <c>spec.tieredStorage</c> into broker settings. Pure.</summary>
internal static class TieredStorageSettings
{
    private const string MetadataListener = "remote.log.metadata.manager.listener.name";
    private const string PluginPrefix = "rsm.config.";
    private const string MetadataPrefix = "rlmm.config.remote.log.metadata.";

    /// <summary>Returns <c>spec.config</c> with the settings that tiered storage adds.</summary>
    public static IReadOnlyDictionary<string, ConfigValue> AddTo(KafkaClusterSpec spec)
    {
        if (spec.TieredStorage is not { } storage)
            return spec.Config;
        var config = new Dictionary<string, ConfigValue>(spec.Config, StringComparer.Ordinal);
        foreach (var (name, value) in OfPlugin(storage).Concat(MetadataDefaults(spec)))
            config.TryAdd(name, new ConfigValue(value));
        return config;
    }

    /// <summary>
    /// A controller lacks the plugin, and would not start if its configuration referred to a broker's file.
    /// </summary>
    public static bool AppliesTo(NodeRoleView role, string setting) =>
        role.IsBroker
        || !setting.StartsWith(PluginPrefix, StringComparison.Ordinal)
        || role.Identity.Cluster.Spec.Config.ContainsKey(setting);

    /// <summary>Returns the settings that the fields stand for, which <c>spec.config</c> must not repeat.</summary>
    public static IEnumerable<(string Name, string Value)> OfPlugin(TieredStorageSpec storage)
    {
        yield return (StorageRules.TieredStorageSetting, "true");
        yield return ("remote.log.storage.manager.class.name", storage.ClassName ?? "");
        if ((storage.Plugin is { } plugin ? $"{PluginImages.FolderOf(plugin)}/*" : storage.ClassPath) is { } classPath)
            yield return ("remote.log.storage.manager.class.path", classPath);
        foreach (var (name, value) in storage.Config?.Where(setting => setting.Value is not null) ?? [])
            yield return (PluginPrefix + name, value.Text);
    }

    /// <summary>
    /// Returns the certificates with which a broker reads and writes the topic <c>__remote_log_metadata</c> through the
    /// listener between brokers. Kafka passes only the address and the protocol of that listener to the client.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, string>> MetadataClient(NodeRoleView role)
    {
        var spec = role.Identity.Cluster.Spec;
        if (spec is not { TieredStorage: not null, InternalTls: true } || !role.IsBroker)
            return [];
        var listener = spec.Config.GetValueOrDefault(MetadataListener)?.Text ?? ListenerSettings.Replication;
        if (!listener.Equals(role.Identity.ReplicationListeners[0].Name, StringComparison.OrdinalIgnoreCase))
            return [];
        KeyValuePair<string, string>[] settings =
        [
            new($"{MetadataPrefix}common.client.ssl.keystore.type", "PEM"),
            new($"{MetadataPrefix}common.client.ssl.keystore.location", CertificatePaths.NodeKeystore),
            new($"{MetadataPrefix}common.client.ssl.truststore.type", "PEM"),
            new($"{MetadataPrefix}common.client.ssl.truststore.location", CertificatePaths.ClusterTrust),
        ];
        return settings.Where(setting => !spec.Config.ContainsKey(setting.Key));
    }

    /// <summary>Returns whether <c>spec.config</c> alone points the metadata manager at the brokers, without TLS.</summary>
    public static bool LacksCertificates(KafkaCluster cluster) =>
        cluster.Spec is { TieredStorage: null, Config: var config }
        && config.GetValueOrDefault(MetadataListener)?.Text is { } listener
        && listener.StartsWith(ListenerSettings.Replication, StringComparison.OrdinalIgnoreCase)
        && !config.Keys.Any(name => name.EndsWith("client.ssl.keystore.location", StringComparison.Ordinal));

    /// <summary>Returns <c>spec.config</c> in which the metadata manager follows the traffic between brokers.</summary>
    public static IReadOnlyDictionary<string, ConfigValue> WithMetadataListener(KafkaCluster cluster, string listener)
    {
        var declared = cluster.DeclaredConfig().GetValueOrDefault(MetadataListener)?.Text;
        return
            listener != ListenerSettings.Replication
            && ListenerSettings.Replication.Equals(declared, StringComparison.OrdinalIgnoreCase)
            ? new Dictionary<string, ConfigValue>(cluster.Spec.Config) { [MetadataListener] = new(listener) }
            : cluster.Spec.Config;
    }

    /// <summary>
    /// Returns the setting that lets the metadata manager wait for as long as a broker may take to start. Before Kafka
    /// 4.2, its two minutes include the log recovery, after which the broker runs without tiering (KIP-1197). The
    /// result is empty if the cluster does not need the setting, or sets it itself.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, string>> StartupTimeout(KafkaCluster cluster)
    {
        var config = cluster.DeclaredConfig();
        if (
            !new Settings(config).IsTrue(StorageRules.TieredStorageSetting)
            || KafkaVersions.Find(cluster.Spec.Version)?.Minor is not ("3.9" or "4.0" or "4.1")
        )
            return [];
        var prefix = config.GetValueOrDefault("remote.log.metadata.manager.impl.prefix")?.Text ?? "rlmm.config.";
        var name = $"{prefix}remote.log.metadata.initialization.retry.max.timeout.ms";
        var milliseconds = (PodProbes.StartupTimeoutSeconds * 1000).ToString(CultureInfo.InvariantCulture);
        return config.ContainsKey(name) ? [] : [new(name, milliseconds)];
    }

    /// <summary>
    /// The metadata topic gets no more replicas than <c>spec.config</c> gives the offsets topic. Otherwise
    /// <see cref="BrokerDefaults"/> applies.
    /// </summary>
    private static IEnumerable<(string Name, string Value)> MetadataDefaults(KafkaClusterSpec spec)
    {
        yield return (MetadataListener, ListenerSettings.Replication);
        if (new Settings(spec.Config).Number("offsets.topic.replication.factor") is > 0 and < 3 and var replicas)
        {
            yield return ($"{MetadataPrefix}topic.replication.factor", replicas.ToString(CultureInfo.InvariantCulture));
            yield return ($"{MetadataPrefix}topic.min.isr", "1");
        }
    }
}
