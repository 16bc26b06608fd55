using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Feed;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Queries.History.Verification;

/// <summary>
/// Keeps the verification of the audit log current. It verifies the whole log as <c>audit verify</c> does, and after
/// that only the new records. Anything irregular makes it verify the whole log again, so its findings are always those
/// of the command. If the id of the topic is unknown, it also compares the index with the whole log. Not thread-safe.
/// </summary>
internal sealed class BackgroundVerifier(
    IEventTopicConnector connector,
    AuditIndex index,
    AuditIndexOptions options,
    VerificationMonitor monitor,
    TimeProvider time,
    ILogger<BackgroundVerifier> logger
)
{
    /// <summary>Only a read of the whole log finds a record that was modified on the brokers' disks.</summary>
    public static readonly TimeSpan FullReadInterval = TimeSpan.FromHours(24);

    /// <summary>Without the id of the topic, only a read of the whole log shows that the topic was recreated.</summary>
    private static readonly TimeSpan FullReadIntervalWithoutId = TimeSpan.FromMinutes(10);

    private const int MaxFindings = 1000;

    /// <summary>A stream of irregular records must not keep the console busy for more than a tenth of the time.</summary>
    private const int PausePerFullRead = 9;

    private VerifiedTail? _tail;
    private string? _topicId;
    private int _interruptions;
    private DateTimeOffset _nextFullRead;

    /// <summary>Verifies what is new, and reports the result or the failure to the monitor.</summary>
    public async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var connection = await connector.ConnectAsync(cancellationToken);
            await VerifyAsync(connection, cancellationToken);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            if (failure.Message != monitor.State.Problem)
                logger.VerificationFailed(failure.Message);
            monitor.State = monitor.State with { Percent = null, Problem = failure.Message };
        }
    }

    private async Task VerifyAsync(IEventTopicConnection connection, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        // A checkpoint that is read after the offsets could have events beyond them.
        var evidence = options.ReadCheckpointAsync is { } read ? await read(cancellationToken) : null;
        var interruptions = index.Interruptions;
        var (topicId, ranges, _) = await connection.DescribeAsync(cancellationToken);
        if (_tail is not null && monitor.State.Result is { } last)
        {
            var hasIds = topicId is not null && _topicId is not null;
            var mayBeSameTopic = hasIds ? topicId == _topicId : interruptions == _interruptions;
            var result = mayBeSameTopic
                ? await _tail.AdvanceAsync(connection, ranges, evidence, now, cancellationToken)
                : null;
            if (result is null)
            {
                _tail = null;
                monitor.State = monitor.State with { IsInDoubt = true, Problem = null };
            }
            else
            {
                // Without the id, the new records do not prove that the earlier ones are still the same.
                var verifiedAt = hasIds ? now : last.VerifiedAt;
                monitor.State = new VerificationState { Result = result with { VerifiedAt = verifiedAt } };
                _interruptions = interruptions;
                if (now - last.FullyReadAt < FullReadInterval && now - verifiedAt < FullReadIntervalWithoutId)
                    return;
            }
        }

        if (now < _nextFullRead)
            return;
        var indexed = index.CopyHashes();
        var log = new TrackedAuditLog(connection.Log, ranges, indexed, percent =>
            monitor.State = monitor.State with { Percent = percent, Problem = null }
        );
        await VerifyFullyAsync(log, ranges, evidence, now, cancellationToken);
        (_topicId, _interruptions) = (topicId, interruptions);
        if (indexed is not null && !log.MatchesIndex)
            index.Doubt = IndexDoubt.RecordsDiffer;
        else if (indexed is null && topicId is null)
            index.Doubt = IndexDoubt.NotCompared;
    }

    private async Task VerifyFullyAsync(
        TrackedAuditLog log,
        ImmutableDictionary<int, PartitionRange> ranges,
        CheckpointEvidence? evidence,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var (report, checkpoint) = await CheckpointVerification.VerifyAsync(log, [], evidence, now, cancellationToken);

        var kept = report.Findings.OrderByDescending(finding => finding.IsTampering).Take(MaxFindings);
        var omitted = Math.Max(0, report.Findings.Length - MaxFindings);
        var result = new VerificationResult(report with { Findings = [.. kept] }, omitted, checkpoint, now, now);
        _tail = new VerifiedTail(result, evidence, ranges, log.LateRecords);
        var elapsed = time.GetUtcNow() - now;
        _nextFullRead = now + elapsed + (elapsed * PausePerFullRead);
        monitor.State = new VerificationState { Result = result };
        var elapsedMs = (long)elapsed.TotalMilliseconds;
        logger.AuditLogVerified(report.Records, elapsedMs);
        if (!report.IsIntact)
            logger.AuditLogNotIntact();
    }
}
