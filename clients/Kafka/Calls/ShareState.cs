namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>What the share coordinator has stored for one group and one partition. Immutable.</summary>
/// <param name="StartOffset">The group has finished all earlier offsets. It is -1 if it has not started.</param>
/// <param name="Finished">The acknowledged and the archived ranges in ascending order. Each end is exclusive.</param>
internal sealed record ShareState(long StartOffset, IReadOnlyList<(long From, long To)> Finished)
{
    /// <summary>Returns the first offset from the given one on that is in no finished range.</summary>
    public long SkipFinished(long offset)
    {
        foreach (var (from, to) in Finished)
        {
            if (from <= offset)
                offset = Math.Max(offset, to);
        }

        return offset;
    }
}
