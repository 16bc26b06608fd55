using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Configures the Kafka cluster that GitOpsKafka runs for its own event topic.</summary>
public sealed class EventClusterOptions
{
    public const string Section = "EventCluster";

    /// <summary>
    /// The namespace in which GitOpsKafka is installed. If it is set and <c>Bus:BootstrapServers</c> is not,
    /// GitOpsKafka runs the event cluster in this namespace.
    /// </summary>
    public string? Namespace { get; set; }

    /// <summary>The number of nodes: 3, or 1 for a cluster without replication. You can raise it later.</summary>
    /// <value>The default is 3.</value>
    [AllowedValues(1, 3, ErrorMessage = "{0} must be 3, or 1 for a cluster without replication.")]
    public int Replicas { get; set; } = 3;

    /// <summary>The Kafka version.</summary>
    /// <value>The default is <c>4.3.1</c>.</value>
    [Required]
    public string Version { get; set; } = "4.3.1";

    /// <summary>The Kafka image. If it is not set, the nodes run <c>apache/kafka</c> in that version.</summary>
    public string? Image { get; set; }

    /// <summary>The size of each node's volume. Each node stores the whole audit log.</summary>
    /// <value>The default is <c>10Gi</c>.</value>
    [Required]
    public string StorageSize { get; set; } = "10Gi";

    /// <summary>The StorageClass of the volumes. If it is not set, the default class is used.</summary>
    public string? StorageClass { get; set; }

    /// <summary>The memory request and limit of each node.</summary>
    /// <value>The default is <c>1Gi</c>.</value>
    [Required]
    public string Memory { get; set; } = "1Gi";

    /// <summary>The heap size of each node.</summary>
    /// <value>The default is <c>384Mi</c>.</value>
    [Required]
    public string Heap { get; set; } = "384Mi";

    /// <summary>The pod template of the nodes as JSON, with the fields of <c>spec.brokers.template</c>.</summary>
    public string? Template { get; set; }

    /// <exception cref="JsonException">The template is not JSON.</exception>
    internal EventClusterSettings ToSettings(BusOptions bus) =>
        new(
            Namespace ?? "",
            Replicas,
            Version,
            string.IsNullOrEmpty(Image) ? null : Image,
            StorageSize,
            string.IsNullOrEmpty(StorageClass) ? null : StorageClass,
            Memory,
            Heap,
            string.IsNullOrEmpty(Template) ? null : JsonSerializer.Deserialize<JsonElement>(Template),
            bus.Topic,
            bus.Partitions,
            EventSizeLimit.RequiredBy(bus)
        );
}
