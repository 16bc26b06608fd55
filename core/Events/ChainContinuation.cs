namespace GitOpsKafka.Core.Events;

/// <summary>
/// Confirms that new records continue the chains of an earlier report. It does not explain a problem. After it has
/// rejected a record, the caller discards it and runs an <see cref="AuditLogVerifier"/> over the whole log. Not
/// thread-safe.
/// </summary>
public sealed class ChainContinuation(IEnumerable<ProducerChain> chains)
{
    /// <summary>Bounds the links that wait for their predecessor, and the chain values that are remembered.</summary>
    private const int MaxLinks = 20_000;

    private readonly Dictionary<string, ProducerChain> _chains = chains.ToDictionary(
        chain => chain.Producer,
        StringComparer.Ordinal
    );
    private readonly Dictionary<(string Producer, long Sequence), ChainLink> _waiting = [];
    private readonly Dictionary<(string Producer, long Sequence), string> _recent = [];
    private readonly Dictionary<(int Partition, string Producer), long> _lastSequences = [];

    /// <summary>The chains with all confirmed links, sorted by producer.</summary>
    public ImmutableArray<ProducerChain> Chains =>
        [.. _chains.Values.OrderBy(chain => chain.Producer, StringComparer.Ordinal)];

    /// <summary>The positions of the links whose predecessor has not arrived yet.</summary>
    public IEnumerable<AuditLogPosition> Waiting => _waiting.Values.Select(link => link.Position);

    /// <summary>Adds the next record of a partition.</summary>
    /// <returns>False if a verification of the whole log may have a finding about the record.</returns>
    public bool TryAdd(AuditLogRecord record)
    {
        var findings = ImmutableArray.CreateBuilder<AuditLogFinding>(0);
        if (ChainLink.Read(record, findings) is not { } link || findings.Count > 0)
            return false;
        var (partition, _, producer, sequence) = link.Position;
        var chain = _chains.GetValueOrDefault(producer) ?? new ProducerChain(producer, 1, 0, ChainHead.Start(producer));
        if (sequence <= Math.Max(chain.Head.Sequence, _lastSequences.GetValueOrDefault((partition, producer))))
            return false;
        _lastSequences[(partition, producer)] = sequence;
        if (_waiting.Count >= MaxLinks || !_waiting.TryAdd((producer, sequence), link))
            return false;

        while (_waiting.Remove((producer, chain.Head.Sequence + 1), out var next))
        {
            if (!next.Follows(chain.Head.Chain))
                return false;
            Remember(chain.Head);
            chain = chain with { Count = chain.Count + 1, Head = new(producer, next.Position.Sequence, next.Chain) };
            _chains[producer] = chain;
        }

        return true;
    }

    /// <summary>Returns whether the chain contains a head that was recorded elsewhere.</summary>
    /// <returns>Null if the link is no longer remembered, or may be among those that wait.</returns>
    public bool? Contains(ChainHead recorded)
    {
        var head = _chains.GetValueOrDefault(recorded.Producer)?.Head ?? ChainHead.Start(recorded.Producer);
        if (recorded.Sequence > head.Sequence)
            return _waiting.Keys.Any(link => link.Producer == recorded.Producer) ? null : false;
        if (recorded.Sequence == head.Sequence)
            return recorded.Chain == head.Chain;
        return _recent.TryGetValue((recorded.Producer, recorded.Sequence), out var chain)
            ? chain == recorded.Chain
            : null;
    }

    private void Remember(ChainHead head)
    {
        if (_recent.Count >= MaxLinks)
            _recent.Clear();
        _recent[(head.Producer, head.Sequence)] = head.Chain;
    }
}
