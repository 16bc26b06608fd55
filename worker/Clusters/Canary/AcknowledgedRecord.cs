namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>A probe's record that Kafka has acknowledged. Immutable.</summary>
/// <param name="Number">The position among the acknowledgments of the partition, from 0.</param>
internal sealed record AcknowledgedRecord(long Number, long Offset, string Value);
