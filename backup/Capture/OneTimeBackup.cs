using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Retention;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Runs the rounds of a backup until a checkpoint has every record that was in Kafka at the start, as it does for a
/// final checkpoint. It then compares the backup with Kafka, and repairs what differs. Run it once.
/// Not thread-safe.
/// </summary>
internal sealed class OneTimeBackup : IDisposable
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2);

    private readonly ClusterClient _client;
    private readonly BackupRepository _repository;
    private readonly BackupSettings _settings;
    private readonly TimeProvider _time;
    private readonly ShardCopier _copier;
    private readonly CaptureMonitor _monitor;
    private readonly CaptureRounds _rounds;

    /// <param name="repository">The result of <see cref="BackupRepository.OpenOrCreateAsync"/>.</param>
    public OneTimeBackup(
        BackupRepository repository,
        ClusterClient client,
        BackupSettings settings,
        IMeterFactory meters,
        TimeProvider time
    )
    {
        var metrics = new CaptureMetrics(meters);
        _repository = repository;
        _client = client;
        _settings = settings;
        _time = time;
        _copier = new ShardCopier(client, settings.Compress, metrics, time);
        _monitor = new CaptureMonitor(metrics, stallThreshold: RetryPause, NullLogger.Instance);
        _rounds = new CaptureRounds(
            settings,
            new CutReader(client, settings, time),
            new ShardDispatcher(_copier, []),
            _monitor,
            time
        );
    }

    /// <summary>The Git commit that the checkpoints record. Null for none.</summary>
    public string? Commit { get; init; }

    /// <summary>How long to wait for a failing server, an unavailable partition or an open transaction.</summary>
    public required TimeSpan Timeout { get; init; }

    /// <summary>Called after each round, whether it stored a checkpoint or failed.</summary>
    public required Action<CaptureStatus> OnRound { get; init; }

    public CaptureStatus Status => _monitor.Status;

    /// <summary>The topics of the last checkpoint before this run. Null until the store has been read.</summary>
    public IReadOnlyList<TopicState>? EarlierTopics { get; private set; }

    /// <summary>Whether the whole backup is compared with Kafka, instead of the next sample.</summary>
    public bool ComparesAll { get; init; }

    /// <exception cref="BackupException">Kafka or the store failed permanently, or until the timeout.</exception>
    public async Task<OneTimeResult> RunAsync(CancellationToken cancellationToken)
    {
        var startedAt = _time.GetUtcNow();
        if (!await CopyAsync(cancellationToken))
            return new OneTimeResult(IsCopied: false, Comparison: null, _monitor.Defects.Current.GetOpen());

        var comparison = await CompareAsync(Status.Last!, cancellationToken);
        var isCopied = _monitor.Defects.Current.GetOpen().Count == 0 || await CopyAsync(cancellationToken);
        var repairs = isCopied ? await CompareRepairsAsync(Status.Last!, startedAt, cancellationToken) : null;
        var defects = _monitor.Defects.Current.GetOpen();
        if (isCopied && defects.Count == 0)
            await ApplyRetentionAsync(cancellationToken);
        return new OneTimeResult(isCopied, comparison, defects) { Repairs = repairs };
    }

    public void Dispose() => _copier.Dispose();

    /// <returns>Whether a checkpoint has all records.</returns>
    private async Task<bool> CopyAsync(CancellationToken cancellationToken)
    {
        var request = $"create-{RandomNumberGenerator.GetHexString(16, lowercase: true)}";
        long? waitingSince = null;
        while (true)
        {
            var isLastAttempt = waitingSince is { } since && _time.GetElapsedTime(since) >= Timeout;
            var isAdvancing = await TryRoundAsync(new CheckpointRequest(request), isLastAttempt, cancellationToken);
            OnRound(Status);
            if (isAdvancing)
            {
                waitingSince = null;
                continue;
            }

            if (Status.Last is { IsComplete: true } last && last.CompletedRequests.Contains(request))
                return true;
            if (isLastAttempt)
                return false;
            waitingSince ??= _time.GetTimestamp();
            await Task.Delay(RetryPause, _time, cancellationToken);
        }
    }

    /// <summary>Compares a checkpoint with Kafka, and records the defects for the next round.</summary>
    private async Task<ComparisonReport> CompareAsync(Checkpoint checkpoint, CancellationToken cancellationToken)
    {
        if (ComparesAll)
            return await CompareRangesAsync(checkpoint, HistoryRange.Of(checkpoint.Topics), cancellationToken);
        var source = CreateSource(SampleLoop.LimitsFor(_settings.MaxBytesPerSecond, _settings.Interval));
        var state = await SampleState.ReadAsync(_repository, NullLogger.Instance, cancellationToken);
        var sampler = new BackupSampler(_repository, state, source, _monitor.Defects, _time);
        return await sampler.SampleAsync(checkpoint, cancellationToken);
    }

    /// <summary>Compares the partitions that this run has copied again, because the fault may have recurred.</summary>
    /// <returns>Null if there are none.</returns>
    private async Task<ComparisonReport?> CompareRepairsAsync(
        Checkpoint checkpoint,
        DateTimeOffset startedAt,
        CancellationToken cancellationToken
    )
    {
        var repaired = _monitor
            .Defects.Current.Defects.Where(defect => defect.ReplacedAt >= startedAt)
            .Select(defect => (defect.Range.History.TopicId, defect.Range.History.Partition))
            .ToHashSet();
        var ranges = HistoryRange
            .Of(checkpoint.Topics)
            .FindAll(range => repaired.Contains((range.History.TopicId, range.History.Partition)));
        return ranges.Count == 0 ? null : await CompareRangesAsync(checkpoint, ranges, cancellationToken);
    }

    private async Task<ComparisonReport> CompareRangesAsync(
        Checkpoint checkpoint,
        List<HistoryRange> ranges,
        CancellationToken cancellationToken
    )
    {
        var reader = await BackupReader.OpenAsync(_repository, cancellationToken);
        var comparison = new BackupComparison(reader, checkpoint, ranges, CreateSource(new ComparisonLimits()));
        var report = await comparison.CompareAsync(cancellationToken);
        await _monitor.Defects.AddAsync(_repository, report.Defects, _time.GetUtcNow(), cancellationToken);
        return report;
    }

    private SourceReader CreateSource(ComparisonLimits limits) =>
        new(_client, limits with { BytesPerSecond = _settings.MaxBytesPerSecond }, _time);

    /// <returns>Whether the round copied a part of a backlog, so that the next one can start immediately.</returns>
    private async Task<bool> TryRoundAsync(
        CheckpointRequest request,
        bool isLastAttempt,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var writer = await BackupWriter.OpenAsync(_repository, cancellationToken);
            EarlierTopics ??= writer.Last?.Topics ?? [];
            await _monitor.LoadAsync(_repository, writer.Last, cancellationToken);
            var result = await _rounds.RunAsync(_repository, writer, Commit, [request], cancellationToken);
            return result.HasBacklog && result.Checkpoint.Packs.Count > 0;
        }
        catch (BackupException failure) when (!isLastAttempt && IsTemporary(failure))
        {
            _monitor.RoundFailed(failure);
            return false;
        }
    }

    private static bool IsTemporary(BackupException failure) =>
        failure.Reason == BackupReasons.PartitionUnavailable || RestoreErrors.IsTemporary(failure);

    /// <summary>Also folds catalogs, and deletes the packs of interrupted runs.</summary>
    private async Task ApplyRetentionAsync(CancellationToken cancellationToken)
    {
        // A run that lacks topics, perhaps because a permission was revoked, must not expire the backups that have them.
        var period = Status is { Last.Topics.Count: > 0, Omission: null } ? _settings.Retention : null;
        try
        {
            await new BackupRetention(_repository, period, _time).RunAsync(cancellationToken);
        }
        catch (BackupException failure)
        {
            _monitor.RetentionFailed(failure);
        }
    }
}
