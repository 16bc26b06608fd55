using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>What happened in a run without faults. Immutable.</summary>
/// <param name="LastMetadataReads">When a process last read the metadata of each Kafka cluster, by its key.</param>
internal sealed record ReferenceRecord(
    IReadOnlyList<RecordedWrite> Writes,
    IReadOnlyDictionary<string, TimeSpan> LastMetadataReads,
    TimeSpan EndTime,
    RunOutcome Outcome
)
{
    /// <summary>Returns whether the cluster that received a write to Kafka was read after a time.</summary>
    public bool ReadsClusterOf(ProcessWrite write, TimeSpan after) =>
        LastMetadataReads.Any(read =>
            read.Value > after && write.Target.StartsWith($"{read.Key}/", StringComparison.Ordinal)
        );
}
