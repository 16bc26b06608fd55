using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;
using k8s.Models;

namespace GitOpsKafka.Platform.Kinds.Connect.Rendering;

/// <summary>The names and labels that all objects of one KafkaConnect share. Immutable.</summary>
internal sealed record ConnectIdentity(KafkaConnect Connect, string Uid, ConnectDependencies Dependencies)
{
    /// <summary>The port of the REST API, which the workers also use to call each other.</summary>
    public const int Port = 8083;

    /// <summary>
    /// The name of the StatefulSet, its headless Service and every other object of which there is only one.
    /// </summary>
    public string Name => $"{Connect.Metadata.Name}-connect";

    public string Namespace => Connect.Metadata.Namespace;

    public string ConfigMapName => $"{Name}-config";

    public string Version => Connect.Spec.Version ?? Dependencies.Cluster?.Spec.Version ?? KafkaVersions.Newest.Text;

    public bool HasMetrics => Connect.Spec.Metrics is { JmxExporter: true };

    public bool ServesMetrics => JmxExporter.UsesPort(Connect.Spec.Metrics);

    /// <summary>Connect loads a metrics reporter from its class path, and not as an isolated plugin.</summary>
    public IEnumerable<PluginImage> ClassPathPlugins =>
        Connect.Spec.PluginImages?.Where(plugin => plugin.Name == Connect.Spec.Metrics?.ReporterPlugin) ?? [];

    public V1ObjectMeta Metadata(string name) => Rendered.Metadata(Connect, Uid, name, Labels());

    public Dictionary<string, string> Labels() => Rendered.Labels(Connect, "kafka-connect", Selector());

    public Dictionary<string, string> Selector() =>
        new(StringComparer.Ordinal) { [MetadataKeys.Cluster] = ConnectRenderer.LabelOf(Connect.Metadata.Name) };
}
