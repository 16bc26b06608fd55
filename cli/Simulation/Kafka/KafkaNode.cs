using GitOpsKafka.Cli.Simulation.Kafka.Replicas;

namespace GitOpsKafka.Cli.Simulation.Kafka;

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

    /// <summary>The cluster ID with which the node formats its volumes; null if it formats none.</summary>
    public string? ClusterId { get; init; }

    /// <summary>The content of <c>server.properties</c> when the node became ready; null if it is unknown.</summary>
    public string? Properties { get; init; }

    /// <summary>The configuration of Log4j when the node became ready; null if it is unknown.</summary>
    public string? LoggingFile { get; init; }

    /// <summary>Whether the node is a broker in ZooKeeper mode.</summary>
    public bool UsesZooKeeper => Properties?.Contains("\nbroker.id=", StringComparison.Ordinal) == true;

    public bool IsMigrating =>
        Properties?.Contains("\nzookeeper.metadata.migration.enable=true", StringComparison.Ordinal) == true;

    /// <summary>Empty with ephemeral storage.</summary>
    public ImmutableArray<MountedVolume> Volumes { get; init; } = [];

    /// <summary>Returns a value in <see cref="Properties"/>, or null if it has none.</summary>
    public string? FindSetting(string name) =>
        Properties
            ?.Split('\n')
            .LastOrDefault(line => line.StartsWith($"{name}=", StringComparison.Ordinal))
            ?[(name.Length + 1)..];
}
