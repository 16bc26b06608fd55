using System.Collections.Immutable;

namespace GitOpsKafka.Simulation.Kafka;

/// <summary>The Kafka node that runs in a simulated pod. Immutable.</summary>
/// <param name="Role"><c>broker</c>, <c>controller</c>, <c>combined</c> or <c>zookeeper</c>.</param>
/// <param name="IsInitialVoter">
/// For a controller, whether it was formatted as an initial voter. Other controllers are observers until they are
/// added.
/// </param>
internal sealed record KafkaNode(int Id, string Role, string Host, string? Version, bool IsInitialVoter = true)
{
    /// <summary>Whether the node is a ZooKeeper server, whose ID may equal that of a broker.</summary>
    public bool IsZooKeeper => Role == "zookeeper";

    /// <summary>The rack in the annotation of the pod; null if it has none.</summary>
    public string? Rack { get; init; }

    /// <summary>Empty with ephemeral storage.</summary>
    public ImmutableArray<MountedVolume> Volumes { get; init; } = [];
}
