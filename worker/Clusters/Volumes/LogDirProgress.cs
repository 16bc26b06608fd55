using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Worker.Clusters.Volumes;

/// <summary>What one run has seen of the moves between log directories. Not thread-safe; held only in memory.</summary>
internal sealed class LogDirProgress
{
    /// <summary>A quarter of what the start script moves, which leaves room for the writes until the restart.</summary>
    private const long MaxBytesOfNewPartitions = 64 << 20;

    /// <summary>A throttled copy pauses for seconds, but not for this long.</summary>
    private static readonly TimeSpan MaxStall = TimeSpan.FromMinutes(2);

    private readonly Dictionary<string, HashSet<PartitionId>> _firstSeen = new(StringComparer.Ordinal);
    private readonly Dictionary<int, (string Copies, long Since)> _lastAdvance = [];

    public CopyRateMeter Rate { get; } = new();

    /// <summary>The highest number of remaining moves.</summary>
    public int Total { get; set; }

    public bool IsThrottled { get; set; }

    /// <summary>The moves that a broker has rejected. They are tried last, so that they delay no others.</summary>
    public HashSet<(int Broker, PartitionId Partition)> Rejected { get; } = [];

    /// <summary>
    /// Returns whether only small partitions remain that were created during the drain. While topics are being created,
    /// a directory may never be empty.
    /// </summary>
    public bool IsDrained(string podUid, LogDirPlan plan)
    {
        var remaining = plan.Remaining.Select(move => move.Partition).ToHashSet();
        _firstSeen.TryAdd(podUid, remaining);
        return plan is { Copying.IsEmpty: true, BytesWithoutRoom: 0, Bytes: <= MaxBytesOfNewPartitions }
            && !remaining.Overlaps(_firstSeen[podUid]);
    }

    /// <summary>Returns true once if the copies of a broker have stopped. Kafka does not retry a failed copy.</summary>
    public bool HasStalled(int broker, LogDirPlan plan, TimeProvider time)
    {
        var copies = $"{plan.BytesCopied} {plan.Copying.Length} {plan.Moves.Length}";
        if (!_lastAdvance.TryGetValue(broker, out var last) || last.Copies != copies)
            _lastAdvance[broker] = last = (copies, time.GetTimestamp());
        return time.GetElapsedTime(last.Since) > MaxStall && _lastAdvance.Remove(broker);
    }
}
