using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Feed;

namespace GitOpsKafka.Queries.History.Verification;

/// <summary>Extends the verification of the whole log to later records and checkpoints. Not thread-safe.</summary>
internal sealed class VerifiedTail
{
    private readonly ImmutableDictionary<int, PartitionRange> _initialRanges;
    private readonly Dictionary<int, long> _nextOffsets;
    private readonly HashSet<(int Partition, long Offset)> _verifiedAhead;
    private readonly ChainContinuation _chains;
    private VerificationResult _result;
    private int _records;
    private HashSet<ChainHead> _comparedHeads;
    private HashSet<AuditLogPosition> _waiting = [];

    /// <param name="ranges">The offsets of the topic before the verification.</param>
    /// <param name="verifiedAhead">The records beyond those offsets that the verification included.</param>
    public VerifiedTail(
        VerificationResult result,
        CheckpointEvidence? evidence,
        ImmutableDictionary<int, PartitionRange> ranges,
        HashSet<(int Partition, long Offset)> verifiedAhead
    )
    {
        _result = result;
        _records = result.Report.Records;
        _initialRanges = ranges;
        _nextOffsets = ranges.ToDictionary(range => range.Key, range => range.Value.End);
        _verifiedAhead = verifiedAhead;
        _chains = new ChainContinuation(result.Report.Chains);
        var checkpoint = evidence is null ? null : CheckpointVerification.Open(evidence).Checkpoint;
        _comparedHeads = [.. (checkpoint?.Heads ?? []).Select(head => head.ToChainHead())];
    }

    /// <summary>Verifies the new records, and compares the chains with the checkpoint.</summary>
    /// <returns>Null if the whole log must be verified again. The tail is then unusable.</returns>
    public async Task<VerificationResult?> AdvanceAsync(
        IEventTopicConnection connection,
        ImmutableDictionary<int, PartitionRange> ranges,
        CheckpointEvidence? evidence,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (HasLostRecords(ranges) || !await TryReadAsync(connection, ranges, cancellationToken))
            return null;
        // A predecessor may be in flight, but not for a whole round.
        if (_waiting.Overlaps(_chains.Waiting))
            return null;
        _waiting = [.. _chains.Waiting];
        _result = _result with { Report = _result.Report with { Records = _records, Chains = _chains.Chains } };
        if (evidence is not null && !TryCompare(evidence, now))
            return null;
        return _result = _result with { VerifiedAt = now };
    }

    private bool HasLostRecords(ImmutableDictionary<int, PartitionRange> ranges)
    {
        if (_nextOffsets.Any(next => ranges.GetValueOrDefault(next.Key).End < next.Value))
            return true;
        // Only the full verification can distinguish the expiry of old records from the deletion of recent ones.
        return ranges.Any(range => range.Value.Start > _initialRanges.GetValueOrDefault(range.Key).Start);
    }

    private async Task<bool> TryReadAsync(
        IEventTopicConnection connection,
        ImmutableDictionary<int, PartitionRange> ranges,
        CancellationToken cancellationToken
    )
    {
        var backlog = ranges.Sum(range => range.Value.End - _nextOffsets.GetValueOrDefault(range.Key));
        if (backlog == 0)
            return true;
        await foreach (
            var record in connection.ReadAsync(_nextOffsets.ToImmutableDictionary(), backlog, cancellationToken)
        )
        {
            _nextOffsets[record.Partition] = record.Offset + 1;
            if (_verifiedAhead.Remove((record.Partition, record.Offset)))
                continue;
            if (!_chains.TryAdd(record))
                return false;
            _records++;
        }

        return true;
    }

    private bool TryCompare(CheckpointEvidence evidence, DateTimeOffset now)
    {
        var (checkpoint, result) = CheckpointVerification.Open(evidence);
        var previous = _result.Checkpoint!;
        if (result.Status != previous.Status || result.Reason != previous.Reason || result.Since != previous.Since)
            return false;
        if (checkpoint is null)
            return true;

        var heads = checkpoint.HeadsAt(now).Select(head => head.ToChainHead()).ToHashSet();
        var comparisons = heads.Except(_comparedHeads).Select(_chains.Contains).ToList();
        if (comparisons.Contains(false))
            return false;
        // A checkpoint whose heads cannot all be compared is skipped. A later one has newer heads.
        if (!comparisons.Contains(null))
        {
            _comparedHeads = heads;
            previous = result with { ExpiredBefore = checkpoint.ExpiredBefore(now) };
        }

        var unsigned = CheckpointVerification.CountUnsigned(_result.Report.Chains, _comparedHeads);
        _result = _result with
        {
            Checkpoint = previous with { Heads = [.. _comparedHeads], UnsignedEvents = unsigned },
        };
        return true;
    }
}
