using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>
/// Checks that a partition still has the records that Kafka acknowledged before a successful probe. That probe proves
/// that the topic was not recreated and that the leader serves all lower offsets, so a missing record is lost and not
/// just late. Runs once.
/// </summary>
/// <param name="partition">The partition as it was when the probe read its record.</param>
/// <param name="earlierRecords">The number of acknowledged records before the probe started.</param>
internal sealed class LossAudit(
    ProbeContext context,
    RecordLedger ledger,
    CanaryPartition partition,
    long probeOffset,
    long earlierRecords
)
{
    private CanaryFetch? _fetched;

    /// <summary>Reports the lost records. If a request fails, the next probe continues the audit.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var records = ledger.FindUnconfirmed(earlierRecords, probeOffset, partition.LeaderEpoch);
        if (records.Count == 0)
            return;
        using var deadline = new CancellationTokenSource(context.Timeout, context.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var lost = 0;
        try
        {
            foreach (var record in records)
            {
                if (await ExistsAsync(record, linked.Token))
                    ledger.Confirm(record, partition.LeaderEpoch);
                else if (ledger.Remove(record))
                    lost++;
            }
        }
        catch (Exception failure)
            when (failure is ServerApiException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            context.Reporter.ReportIncompleteAudit(failure.Message);
        }
        finally
        {
            if (lost > 0)
                context.Reporter.ReportLoss(partition, lost);
        }
    }

    private async Task<bool> ExistsAsync(AcknowledgedRecord record, CancellationToken cancellationToken)
    {
        // The log was shorter than this offset when it received the probe.
        if (record.Offset >= probeOffset)
            return false;
        if (_fetched?.Values.ContainsKey(record.Offset) != true)
            _fetched = await context.Client.FetchAsync(partition, record.Offset, cancellationToken);
        if (_fetched.Values.IsEmpty)
            throw new ServerApiException(isRejection: false, $"the leader did not return offset {record.Offset}");
        return _fetched.Values.GetValueOrDefault(record.Offset) == record.Value;
    }
}
