using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The tiered storage of the <c>vault</c> cluster. Its segments are lost with the broker's volume.</summary>
internal sealed class VaultRemoteStorage(RealPlatform platform)
{
    /// <summary>The pod template that mounts the plugin.</summary>
    public const string Template =
        "{extraVolumes: [{name: plugin, configMap: {name: storage-plugin}}], "
        + "extraVolumeMounts: [{name: plugin, mountPath: /plugin}]}";

    private const string Pod = "vault-brokers-0";
    private const string Volume = "/var/lib/kafka/data-0";
    private const string Folder = $"{Volume}/remote";
    private const string MetadataClient = "rlmm.config.remote.log.metadata.common.client";

    private byte[]? _plugin;

    public static IReadOnlyDictionary<string, string> BrokerConfig { get; } =
        new Dictionary<string, string>(TieredStorage.SettingsFor("/plugin/storage.jar", Folder, "REPLICATION"))
        {
            [$"{MetadataClient}.ssl.keystore.type"] = "PEM",
            [$"{MetadataClient}.ssl.keystore.location"] = $"/etc/kafka-certs/{Pod}.pem",
            [$"{MetadataClient}.ssl.truststore.type"] = "PEM",
            [$"{MetadataClient}.ssl.truststore.location"] = "/etc/kafka-certs/cluster-ca.crt",
        };

    private NamespacePods Pods => new(platform.Kubernetes, platform.Cluster.Kubectl, VaultManifests.Namespace);

    /// <summary>Puts the plugin into a ConfigMap, which saves building a Kafka image that contains it.</summary>
    public async Task InstallPluginAsync()
    {
        if (_plugin is null)
        {
            using var storage = await TieredStorage.CreateAsync(TestDependencies.Current.Kafka("4.3.1"), default);
            _plugin = await File.ReadAllBytesAsync(storage.JarFile);
        }

        var configMap = new V1ConfigMap
        {
            Metadata = new V1ObjectMeta { Name = "storage-plugin" },
            BinaryData = new Dictionary<string, byte[]> { ["storage.jar"] = _plugin },
        };
        await platform.Kubernetes.CoreV1.CreateNamespacedConfigMapAsync(configMap, VaultManifests.Namespace);
    }

    /// <summary>Returns whether the broker has deleted its local copy of a topic's first segment.</summary>
    public async Task<bool> IsOffloadedAsync(string topic)
    {
        var files = await Pods.ExecAsync(Pod, input: null, "ls", $"{Volume}/logs/{topic}-0");
        return !files.Split('\n').Contains("00000000000000000000.log");
    }

    /// <inheritdoc cref="TieredStorage.SetReadDelay(TimeSpan)"/>
    public Task SetReadDelayAsync(TimeSpan delay) =>
        Pods.ExecAsync(
            Pod,
            delay.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture),
            "sh",
            "-c",
            $"cd {Folder} && cat > draft && mv draft read-delay-ms"
        );
}
