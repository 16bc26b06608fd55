using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>The names and labels that all objects of one KafkaConnect share. Immutable.</summary>
internal sealed record ConnectIdentity(KafkaConnect Connect, string Uid, ConnectDependencies Dependencies)
    : WorkloadIdentity(Connect, "connect", "kafka-connect", Uid)
{
    /// <summary>The port of the REST API, which the workers also use to call each other.</summary>
    public const int Port = 8083;

    public string ConfigMapName => $"{Name}-config";

    public string Version => Connect.Spec.Version ?? Dependencies.Cluster?.Spec.Version ?? KafkaVersions.Newest.Text;

    public bool HasMetrics => Connect.Spec.Metrics is { JmxExporter: true };

    public bool ServesMetrics => JmxExporter.UsesPort(Connect.Spec.Metrics);

    /// <summary>Connect loads a metrics reporter from its class path, and not as an isolated plugin.</summary>
    public IEnumerable<PluginImage> ClassPathPlugins =>
        Connect.Spec.PluginImages?.Where(plugin => plugin.Name == Connect.Spec.Metrics?.ReporterPlugin) ?? [];
}
