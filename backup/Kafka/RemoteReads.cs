using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Tracks the reads whose records are in tiered storage. A broker responds without records and without an error if
/// such a read takes too long (KIP-1018) or exceeds a quota (KIP-956). Not thread-safe.
/// </summary>
internal sealed class RemoteReads(int minBytes, int maxBytes)
{
    /// <summary>The first versions with tiered storage cancel a remote read after the wait of the request.</summary>
    public const int MaxWaitMs = 10_000;

    /// <summary>Takes a request from the largest size to nearly the smallest within the attempts of a read.</summary>
    private const int ShrinkFactor = 16;

    private readonly Dictionary<PartitionRead, int> _sizes = [];
    private bool _hasAdvanced;
    private bool _hasTimedOut;

    public bool Contains(PartitionRead read) => _sizes.ContainsKey(read);

    public void Add(PartitionRead read) => _sizes.TryAdd(read, maxBytes);

    /// <summary>Returns the size of the next request for a read.</summary>
    public int SizeFor(PartitionRead read) => _sizes.GetValueOrDefault(read, maxBytes);

    public void RecordProgress(PartitionRead read)
    {
        if (!_sizes.TryGetValue(read, out var size))
            return;
        _sizes[read] = Math.Min(2 * size, maxBytes);
        _hasAdvanced = true;
    }

    /// <summary>Fails the current attempt of a read, and makes its next request smaller.</summary>
    public void RecordTimeout(PartitionRead read)
    {
        _sizes[read] = Math.Max(SizeFor(read) / ShrinkFactor, minBytes);
        _hasTimedOut = true;
        read.Failure = DescribeTimeout(read);
    }

    /// <summary>
    /// Fails the reads for which no time was left, if the storage has served nothing. They would otherwise count as a
    /// backlog, which blocks every recovery point and reports no cause.
    /// </summary>
    public void FailRemainingIfStalled()
    {
        if (!_hasTimedOut || _hasAdvanced)
            return;
        foreach (var read in _sizes.Keys.Where(read => !read.IsComplete && !read.IsTruncated))
            read.Failure ??= DescribeTimeout(read);
    }

    private static string DescribeTimeout(PartitionRead read) =>
        $"the broker did not read offset {read.Position} from tiered storage in time; raise its "
        + "remote.fetch.max.wait.ms or remote.log.manager.fetch.max.bytes.per.second";
}
