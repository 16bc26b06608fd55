namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Removes transaction markers and aborted records from the backlog of one mirror. MirrorMaker stores the offset of the
/// last record that it copied, so a partition that ends with a marker would otherwise never reach a lag of 0. Only a
/// partition whose backlog has not changed since the previous call is read, so a busy mirror causes no fetches. Not
/// thread-safe.
/// </summary>
internal sealed class IdlePartitions
{
    private Dictionary<PartitionId, Search> _searches = [];

    /// <param name="backlog">The offsets of each partition that MirrorMaker has not reported as copied.</param>
    /// <returns>The backlog, in which the range of an idle partition starts at its next committed record.</returns>
    public async Task<Dictionary<PartitionId, OffsetRange>> TrimAsync(
        IKafkaGroups source,
        IReadOnlyDictionary<PartitionId, OffsetRange> backlog,
        CancellationToken cancellationToken
    )
    {
        var searches = new Dictionary<PartitionId, Search>();
        var unread = new Dictionary<PartitionId, OffsetRange>();
        foreach (var (partition, range) in backlog)
        {
            if (_searches.TryGetValue(partition, out var search) && search.Backlog == range)
            {
                if (!search.Next.IsFound && search.Next.Offset < range.End)
                    unread[partition] = search.Remainder;
                searches[partition] = search;
            }
            else
            {
                searches[partition] = new Search(range, new NextRecord(range.Start, IsFound: false));
            }
        }

        if (unread.Count > 0)
        {
            foreach (var (partition, next) in await source.FindNextRecordsAsync(unread, cancellationToken))
                searches[partition] = searches[partition] with { Next = next };
        }

        _searches = searches;
        return searches.ToDictionary(search => search.Key, search => search.Value.Remainder);
    }

    private sealed record Search(OffsetRange Backlog, NextRecord Next)
    {
        public OffsetRange Remainder => new(Next.Offset, Backlog.End);
    }
}
