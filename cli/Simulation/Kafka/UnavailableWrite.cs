namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Records that a partition fell below its <c>min.insync.replicas</c>, so that producers with <c>acks=all</c> would
/// fail. Immutable.
/// </summary>
/// <param name="InSync">The number of live in-sync replicas that remained.</param>
public sealed record UnavailableWrite(DateTimeOffset Time, string Topic, int Partition, int InSync, int Minimum);
