using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>
/// Writes one record to a partition and reads it back. Like a client, it follows leader changes and retries until its
/// timeout. It has no result if it is canceled, if the topic is deleted, or if Kafka rejects the canary itself. Runs
/// once.
/// </summary>
/// <param name="value">A value that no other record has.</param>
internal sealed class CanaryProbe(ProbeContext context, RecordLedger ledger, CanaryPartition partition, string value)
{
    /// <summary>Kafka's error codes NOT_ENOUGH_REPLICAS and NOT_ENOUGH_REPLICAS_AFTER_APPEND.</summary>
    private static readonly int?[] NotEnoughReplicasErrors = [19, 20];

    private static readonly Backoff Backoff = new(TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(320));

    private readonly DateTimeOffset _sentAt = context.Time.GetUtcNow();
    private readonly long _startedAt = context.Time.GetTimestamp();

    /// <summary>The partition as it was known at the last attempt.</summary>
    private volatile CanaryPartition _partition = partition;

    /// <summary>The error of the last attempt; null while an attempt waits for its response.</summary>
    private ServerApiException? _failure;
    private TimeSpan? _produceLatency;
    private volatile Stall? _stall;

    private TimeSpan Elapsed => context.Time.GetElapsedTime(_startedAt);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(context.Timeout, context.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        using var slow = context.Time.CreateTimer(
            _ => QueryReplicas(),
            null,
            context.Timeout / 2,
            Timeout.InfiniteTimeSpan
        );
        try
        {
            if (await ProbeAsync(linked.Token) is { } audit)
                await audit.RunAsync(cancellationToken);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            ReportTimeout();
        }
        catch (ServerApiException rejection)
        {
            context.Reporter.ReportObstacle(rejection.Message);
        }
    }

    /// <returns>The check of the earlier records; null unless the probe succeeded.</returns>
    private async Task<LossAudit?> ProbeAsync(CancellationToken cancellationToken)
    {
        var earlierRecords = ledger.Acknowledged;
        if (await RetryAsync(ProduceAsync, cancellationToken) is not { } record)
            return null;
        _produceLatency = Elapsed;
        if (await RetryAsync(token => FetchAsync(record.Offset, token), cancellationToken) is not { } fetch)
            return null;
        if (fetch.Values.GetValueOrDefault(record.Offset) != value)
        {
            // The record stays in the ledger, so the next probe counts it as lost.
            ReportFailure(_partition.ServingBroker, $"offset {record.Offset} does not have the acknowledged record");
            return null;
        }

        ledger.Confirm(record, _partition.LeaderEpoch);
        context.Reporter.Report(
            new ProbeResult(_sentAt, _partition.ServingBroker, ProbeOutcome.Succeeded, _produceLatency, Elapsed)
        );
        ledger.Expire(fetch.LogStartOffset);
        return new LossAudit(context, ledger, _partition, record.Offset, earlierRecords);
    }

    private async Task<AcknowledgedRecord> ProduceAsync(CancellationToken cancellationToken) =>
        ledger.Add(await context.Client.ProduceAsync(_partition, value, cancellationToken), value);

    private async Task<CanaryFetch> FetchAsync(long offset, CancellationToken cancellationToken)
    {
        var fetch = await context.Client.FetchAsync(_partition, offset, cancellationToken);
        // The high watermark of a new leader lags until its followers have fetched.
        return fetch.Values.IsEmpty
            ? throw new ServerApiException(isRejection: false, $"the leader does not serve offset {offset} yet")
            : fetch;
    }

    /// <returns>Null if the topic was deleted or recreated.</returns>
    /// <exception cref="ServerApiException">Kafka rejected the request, so a retry cannot succeed.</exception>
    private async Task<T?> RetryAsync<T>(Func<CancellationToken, Task<T>> attempt, CancellationToken cancellationToken)
        where T : class
    {
        var retries = 0;
        while (context.Metadata.Current?.Find(_partition) is { } current)
        {
            _partition = current;
            _failure = null;
            try
            {
                return await attempt(cancellationToken);
            }
            catch (ServerApiException failure) when (!failure.IsRejection)
            {
                _failure = failure;
                ledger.ResetConfirmations();
            }

            context.Metadata.Refresh();
            await Task.Delay(Backoff.Delay(retries++), context.Time, cancellationToken);
        }

        return null;
    }

    /// <summary>Checks which replicas respond, so that a timeout can be attributed when it occurs.</summary>
    private void QueryReplicas()
    {
        var stall = new Stall(_partition, context.Time.GetTimestamp());
        _stall = stall;
        context.Metadata.Query(stall.Partition.Replicas);
    }

    private void ReportTimeout()
    {
        // A deadline that fires this late means that the worker itself was paused, so Kafka may have responded in time.
        if (Elapsed > context.Timeout * 2 || context.Metadata.Current?.Find(_partition) is null)
            return;
        ReportFailure(FindFailingBroker(), _failure?.Message ?? $"no response within {context.Timeout.TotalSeconds} s");
    }

    /// <summary>
    /// Returns the first broker that the probe needed and that did not respond, or else the leader. With
    /// <c>acks=all</c>, a frozen follower fails the probes of a healthy leader. The state at half of the timeout
    /// decides, because Kafka may have replaced the failed broker just before the deadline.
    /// </summary>
    private int FindFailingBroker()
    {
        if (_stall is not (var stalled, var queriedAt))
            return _partition.ServingBroker;
        var needed = stalled.InSyncReplicas.Prepend(stalled.ServingBroker);
        if (NotEnoughReplicasErrors.Contains(_failure?.Code))
            needed = needed.Concat(stalled.Replicas);
        return needed.FirstOrDefault(
            broker => !context.Metadata.HasRespondedSince(broker, queriedAt),
            stalled.ServingBroker
        );
    }

    private void ReportFailure(int broker, string reason)
    {
        var outcome = _produceLatency is null ? ProbeOutcome.ProduceFailed : ProbeOutcome.ConsumeFailed;
        context.Reporter.Report(new ProbeResult(_sentAt, broker, outcome, _produceLatency, null), reason);
    }

    private sealed record Stall(CanaryPartition Partition, long QueriedAt);
}
