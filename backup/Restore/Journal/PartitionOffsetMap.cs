namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>
/// A part of the map from source offsets to target offsets. A source offset that is in no run maps to the start of the
/// next run. The last run of a partition has no records, and gives the end offsets. Immutable.
/// </summary>
/// <param name="Runs">Three numbers for each run: its first source and target offsets, and its count.</param>
internal sealed record PartitionOffsetMap(string Topic, string TargetTopic, int Partition, List<long> Runs)
{
    public IEnumerable<(long Source, long Target, long Count)> EnumerateRuns() =>
        Runs.Chunk(3).Select(run => (run[0], run[1], run[2]));
}
