namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>Merges the records of several partitions by timestamp. Pure.</summary>
internal static class AuditLogMerge
{
    /// <summary>
    /// Returns the merged records. The order within each partition is preserved, even where its timestamps decrease.
    /// </summary>
    public static IEnumerable<AuditLogRecord> ByTime(IEnumerable<IEnumerable<AuditLogRecord>> partitions)
    {
        var heads = new PriorityQueue<IEnumerator<AuditLogRecord>, DateTimeOffset>();
        foreach (var partition in partitions)
            Advance(partition.GetEnumerator());
        while (heads.TryDequeue(out var oldest, out _))
        {
            yield return oldest.Current;
            Advance(oldest);
        }

        void Advance(IEnumerator<AuditLogRecord> partition)
        {
            if (partition.MoveNext())
                heads.Enqueue(partition, partition.Current.Timestamp);
            else
                partition.Dispose();
        }
    }
}
