namespace GitOpsKafka.Backup.Comparison;

/// <summary>The offsets of a history that remain to be compared. Immutable.</summary>
/// <param name="To">The offset after the last one.</param>
internal sealed record HistoryRange(HistoryKey History, long From, long To)
{
    /// <summary>Returns the offsets that a restore of these topics needs.</summary>
    public static List<HistoryRange> Of(IEnumerable<TopicState> topics) =>
        [
            .. from topic in topics
            from partition in topic.Partitions
            where partition.LogStartOffset < partition.NextOffset
            select new HistoryRange(topic.HistoryOf(partition), partition.LogStartOffset, partition.NextOffset),
        ];
}
