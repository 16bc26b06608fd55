using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Kafka;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Repair;

/// <summary>Takes a sample in each interval in which the backup has no backlog. Run it once. Thread-safe.</summary>
internal sealed class SampleLoop(
    BackupSettings settings,
    ClusterClient client,
    CaptureMonitor monitor,
    TimeProvider time,
    ILogger logger
)
{
    private const long MaxSampleBytes = 16 * 1024 * 1024;

    /// <summary>A sample uses this fraction of <see cref="BackupSettings.MaxBytesPerSecond"/>.</summary>
    private const int RateDivisor = 10;

    /// <summary>Fewer consecutive failures, such as those of a rolling restart, are only logged.</summary>
    private const int ReportedFailures = 10;

    /// <summary>Damage that costs no record and cannot be repaired must not keep the backup unhealthy.</summary>
    private static readonly TimeSpan DamageNoticePeriod = TimeSpan.FromHours(1);

    private readonly Dictionary<DamagedObject, DateTimeOffset> _damagedSince = [];
    private readonly TimeSpan _pause = TimeSpan.FromSeconds(Math.Clamp(settings.Interval.TotalSeconds, 5, 600));
    private volatile BackupSampler? _sampler;
    private volatile JobFault? _fault;
    private volatile JobFault? _damageWarning;
    private volatile int _failures;
    private string? _backupId;

    /// <inheritdoc cref="SampleState.CheckedAt"/>
    public DateTimeOffset? CheckedAt => _sampler?.State.CheckedAt;

    /// <summary>The damaged objects of the last sample, and the reason why the samples keep failing.</summary>
    public IEnumerable<JobFault> Warnings
    {
        get
        {
            if (_damageWarning is { } damage)
                yield return damage;
            if (_failures >= ReportedFailures && _fault is { } fault)
                yield return DefectReports.SampleWarning(fault);
        }
    }

    public async Task RunAsync(CaptureLoop capture, CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(_pause, time, cancellationToken);
            if (monitor.Status is not { Fault: null, HasBacklog: false, Last: { IsComplete: true } last })
                continue;
            try
            {
                if (capture.Repository is not { } repository)
                    continue;
                await SampleAsync(repository, last, cancellationToken);
                if (NoteDamage(_sampler!.DamagedObjects))
                    capture.RequestRetention();
            }
            catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
            {
                Count(CaptureWarnings.FaultOf(failure), failure is BackupException ? null : failure);
            }
        }
    }

    /// <summary>Returns the limits of a sample that is taken after each pause.</summary>
    public static ComparisonLimits LimitsFor(long? maxBytesPerSecond, TimeSpan pause)
    {
        long? rate = maxBytesPerSecond is { } limit ? Math.Max(limit / RateDivisor, 1) : null;
        return new ComparisonLimits
        {
            Bytes = (long)Math.Min(rate * pause.TotalSeconds ?? MaxSampleBytes, MaxSampleBytes),
            Records = 200_000,
            Blocks = 4096,
            Packs = 256,
            HoleBytes = 64 * 1024,
            BytesPerSecond = rate,
        };
    }

    private async Task SampleAsync(BackupRepository repository, Checkpoint last, CancellationToken cancellationToken)
    {
        if (_sampler is not { } sampler || _backupId != repository.Format.Id)
        {
            var source = new SourceReader(client, LimitsFor(settings.MaxBytesPerSecond, _pause), time);
            var state = await SampleState.ReadAsync(repository, logger, cancellationToken);
            _sampler = sampler = new BackupSampler(repository, state, source, monitor.Defects, time);
            _backupId = repository.Format.Id;
        }

        var report = await sampler.SampleAsync(last, cancellationToken);
        Count(report is { Unread: [var unread, ..], Defects: [] } ? DefectReports.UnreadFault(unread) : null, null);
    }

    /// <returns>Whether an object is newly damaged.</returns>
    private bool NoteDamage(IReadOnlyList<DamagedObject> objects)
    {
        var now = time.GetUtcNow();
        var known = _damagedSince.Count;
        foreach (var damage in objects)
        {
            if (_damagedSince.TryAdd(damage, now))
                logger.DamageFound(damage.Key, damage.Problem);
        }

        var recent = objects.FirstOrDefault(damage => now - _damagedSince[damage] < DamageNoticePeriod);
        _damageWarning = recent is null ? null : DefectReports.DamageWarning(recent);
        return _damagedSince.Count > known;
    }

    /// <param name="fault">Null if the sample succeeded.</param>
    private void Count(JobFault? fault, Exception? unexpected)
    {
        if (fault is not null && fault != _fault)
            logger.SampleFailed(unexpected, fault.Reason, fault.Message);
        _fault = fault;
        _failures = fault is null ? 0 : _failures + 1;
    }
}
