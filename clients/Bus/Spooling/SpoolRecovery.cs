using GitOpsKafka.Clients.Bus.Reading;

namespace GitOpsKafka.Clients.Bus.Spooling;

/// <summary>
/// Determines which pending events are already in the event topic, before the publisher sends them. A process may be
/// killed after Kafka stored an event but before the confirmation arrived. A request that was on the network at that
/// moment can still arrive later. The topic then contains the same bytes twice, which <see cref="AuditLogVerifier"/>
/// reports as repeated and workers treat as already applied.
/// </summary>
internal static class SpoolRecovery
{
    /// <summary>
    /// Confirms the pending events that are in the topic, and records the current end offsets in the spool.
    /// </summary>
    /// <returns>The partition count of the topic; 0 if the topic does not exist.</returns>
    public static async Task<int> RunAsync(
        EventSpool spool,
        AuditLogReader reader,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        var endOffsets = await reader.GetEndOffsetsAsync(cancellationToken);
        // A new spool has no events in the topic. It has no positions either, so a scan would read the whole topic,
        // whose retention is unlimited.
        if (!spool.IsUnused && (spool.PendingCount > 0 || !spool.Positions.IsEmpty))
            await ScanAsync(spool, reader, logger, cancellationToken);
        spool.RecordScan(endOffsets);
        return endOffsets.Count;
    }

    private static async Task ScanAsync(
        EventSpool spool,
        AuditLogReader reader,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        var (head, pendingBefore, found, isOutdated) = (spool.Head, spool.PendingCount, 0, false);
        await foreach (
            var record in reader.ReadAsync(new AuditLogStart.At(spool.Positions), follow: false, cancellationToken)
        )
        {
            if (EventCodec.LinkOf(record.Bytes) is not { } link || link.Producer != head.Producer)
                continue;
            var pending = spool.FindPending(link.Sequence);
            if (pending is not null && pending.Bytes.Span.SequenceEqual(record.Bytes.Span))
            {
                spool.Confirm(link.Sequence, record.Partition, record.Offset);
                found++;
            }
            else
            {
                isOutdated |= pending is not null || link.Sequence > head.Sequence;
            }
        }

        if (pendingBefore > 0)
            logger.PendingEventsFound(found, pendingBefore);
        if (!isOutdated)
            return;
        await spool.BeginNewChainAsync();
        logger.SpoolOutdated(head.Producer, spool.Head.Producer);
    }
}
