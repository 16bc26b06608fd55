namespace GitOpsKafka.Cli.Simulation.Kafka.Replicas;

/// <summary>The reassignment of one partition while it is in progress. Immutable.</summary>
/// <param name="Original">The replicas before the reassignment.</param>
internal sealed record SimulatedReassignment(
    ImmutableArray<int> Target,
    ImmutableArray<int> Adding,
    ImmutableArray<int> Removing,
    ImmutableArray<int> Original,
    DateTimeOffset StartedAt,
    DateTimeOffset CompletesAt
);
