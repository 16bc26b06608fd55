namespace GitOpsKafka.Core.Events;

/// <summary>Validates the hash chain of one producer, segment by segment.</summary>
internal sealed class ChainValidator
{
    private readonly string _producer;
    private readonly ImmutableArray<AuditLogFinding>.Builder _findings;
    private AuditLogPosition? _previous;

    // The chain value that the previous link declares, and the value that it should have. If only its chain value was
    // altered, the next link follows from the computed value.
    private string? _declaredChain = EventChain.InitialValue;
    private string? _computedChain;

    private ChainValidator(string producer, ImmutableArray<AuditLogFinding>.Builder findings) =>
        (_producer, _findings) = (producer, findings);

    /// <summary>Validates the chain and adds each problem to the findings.</summary>
    /// <param name="segments">
    /// All segments of the producer, in chain order. There is at least one, and they do not overlap.
    /// </param>
    /// <param name="recordedHeads">
    /// The heads of this producer that were recorded elsewhere. Each of their links is a segment of its own.
    /// </param>
    public static ProducerChain Validate(
        string producer,
        List<ChainSegment> segments,
        IEnumerable<ChainHead> recordedHeads,
        ImmutableArray<AuditLogFinding>.Builder findings
    )
    {
        var heads = recordedHeads.ToLookup(head => head.Sequence);
        var validator = new ChainValidator(producer, findings);
        for (var i = 0; i < segments.Count; i++)
            validator.CheckSegment(segments[i], i + 1 < segments.Count ? segments[i + 1].Candidates : [], heads);
        validator.CheckTail(heads.Select(head => head.Key).DefaultIfEmpty().Max());
        return new ProducerChain(
            producer,
            segments[0].FirstSequence,
            segments.Sum(segment => segment.Count),
            new ChainHead(producer, validator._previous!.Sequence, validator._declaredChain!)
        );
    }

    private void CheckSegment(ChainSegment segment, List<ChainLink> nextCandidates, ILookup<long, ChainHead> heads)
    {
        CheckGap(segment.Candidates[0].Position);
        var link = ChooseGenuine(RemoveRepeated(segment.Candidates), nextCandidates);
        var isIntact = _declaredChain is null
            ? link.IsCanonical
            : link.Follows(_declaredChain) || link.Follows(_computedChain);
        if (!isIntact)
            _findings.Add(new AuditLogFinding.Altered(link.Position, _previous));
        foreach (var head in heads[link.Position.Sequence].Where(head => isIntact && head.Chain != link.Chain))
            _findings.Add(new AuditLogFinding.Rewritten(link.Position, head));
        _computedChain = _declaredChain is null ? null : link.ChainAfter(_declaredChain);
        (_declaredChain, _previous) = (link.Chain, link.Position);
        if (segment.Count > 1)
            (_declaredChain, _computedChain, _previous) = (segment.Chain, segment.Chain, segment.Last);
    }

    private void CheckGap(AuditLogPosition position)
    {
        var expected = (_previous?.Sequence ?? 0) + 1;
        if (position.Sequence == expected)
            return;
        _findings.Add(new AuditLogFinding.Missing(_producer, expected, position.Sequence - 1, _previous, position));
        (_declaredChain, _computedChain) = (null, null);
    }

    private void CheckTail(long recordedSequence)
    {
        if (recordedSequence > _previous!.Sequence)
            _findings.Add(
                new AuditLogFinding.Missing(_producer, _previous.Sequence + 1, recordedSequence, _previous, null)
            );
    }

    private List<ChainLink> RemoveRepeated(List<ChainLink> candidates)
    {
        foreach (var candidate in candidates)
        {
            if (candidate.Original is { } original)
                _findings.Add(new AuditLogFinding.Repeated(candidate.Position, original));
        }

        return candidates.FindAll(candidate => candidate.Original is null);
    }

    /// <summary>
    /// Of several events that claim the same sequence number, returns the one that best fits the previous and the next
    /// link, and reports the others as inserted. The first one wins a tie.
    /// </summary>
    private ChainLink ChooseGenuine(List<ChainLink> candidates, List<ChainLink> nextCandidates)
    {
        var genuine = candidates.MaxBy(link =>
            (link.Follows(_declaredChain) || link.Follows(_computedChain) ? 2 : 0)
            + (nextCandidates.Exists(successor => successor.Follows(link.Chain)) ? 1 : 0)
        )!;
        foreach (var inserted in candidates.Where(link => link != genuine))
            _findings.Add(new AuditLogFinding.Inserted(inserted.Position, genuine.Position));
        return genuine;
    }
}
