using System.Runtime.CompilerServices;

namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>Lists the blocks of histories from the indexes that can be read. Use it once. Not thread-safe.</summary>
/// <param name="sequence">The checkpoint at which the histories end.</param>
internal sealed class HistoryScan(Timeline timeline, long sequence, IEnumerable<HistoryCursor> cursors)
{
    private readonly Dictionary<HistoryKey, HistoryCursor> _cursors = cursors.ToDictionary(cursor => cursor.History);
    private readonly HashSet<HistoryCursor> _interrupted = [];

    /// <summary>Catalogs and checkpoints that end before this checkpoint are skipped.</summary>
    public long FromSequence { get; init; }

    /// <summary>Yields the blocks, including expired ones. The blocks and losses of each history ascend.</summary>
    public async IAsyncEnumerable<BlockEntry> ListAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (_cursors.Count == 0)
            yield break;

        var topicIds = _cursors.Keys.Select(history => history.TopicId).ToHashSet();
        var oldest = Math.Max(FromSequence, _cursors.Keys.Min(history => history.Generation));
        var sources = timeline.Sources.Where(source => source.Last >= oldest && source.First <= sequence);
        Segment? previous = null;
        await foreach (var segment in timeline.ReadAsync(sources, onDamage: null, cancellationToken))
        {
            if (segment.First > sequence)
                break;
            if (segment.Loss is { } loss)
            {
                Interrupt(previous, segment, topicIds, loss.Cause);
                await AddUnlistedAsync(segment, cancellationToken);
            }

            await foreach (var part in segment.ReadPartsAsync(topicIds, sequence, timeline.Log, cancellationToken))
            {
                if (part.Damage is { } damage)
                    Interrupt(previous, segment, part.TopicIds!, damage);
                foreach (var block in Follow(part.Entries))
                    yield return block;
            }

            if (_interrupted.Count > 0 && segment.GetNextOffsets() is { } ends)
            {
                foreach (var block in ResumeAll(ends))
                    yield return block;
            }

            previous = segment;
        }

        foreach (var block in ResumeAll([]))
            yield return block;
    }

    private IEnumerable<BlockEntry> Follow(IEnumerable<BlockEntry> blocks)
    {
        foreach (var block in blocks)
        {
            if (!_cursors.TryGetValue(block.History, out var cursor))
                continue;
            if (_interrupted.Remove(cursor))
            {
                foreach (var earlier in cursor.Resume(block.FirstOffset))
                    yield return earlier;
            }

            cursor.Advance(block.EndOffset);
            yield return block;
        }
    }

    private void Interrupt(Segment? previous, Segment segment, IReadOnlySet<string> topicIds, DamagedObject cause)
    {
        // The previous checkpoint shows that the offsets after a history's last block, such as markers, had no record.
        var starts = previous?.GetNextOffsets() ?? [];
        foreach (var (history, cursor) in _cursors)
        {
            if (history.Generation > segment.Last || !topicIds.Contains(history.TopicId) || !_interrupted.Add(cursor))
                continue;
            cursor.Advance(starts.GetValueOrDefault(history));
            cursor.Interrupt(cause);
        }
    }

    private async Task AddUnlistedAsync(Segment segment, CancellationToken cancellationToken)
    {
        await foreach (var block in timeline.ReadUnlistedAsync(segment, cancellationToken))
            _cursors.GetValueOrDefault(block.History)?.AddUnlisted(block);
    }

    private IEnumerable<BlockEntry> ResumeAll(Dictionary<HistoryKey, long> ends)
    {
        var interrupted = _interrupted.ToList();
        _interrupted.Clear();
        return interrupted.SelectMany(cursor => cursor.Resume(ends.GetValueOrDefault(cursor.History, long.MaxValue)));
    }
}
