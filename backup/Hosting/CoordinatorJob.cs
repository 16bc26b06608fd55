using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Clients.Hosting;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>The job of shard 0 of a backup: the rounds, the retention, the samples and the drills.</summary>
internal sealed class CoordinatorJob : IJob
{
    /// <summary>A transaction times out after one minute, unless its producer has raised the timeout.</summary>
    private static readonly TimeSpan StallThreshold = TimeSpan.FromMinutes(5);

    private readonly CaptureMonitor _monitor;
    private readonly CutReader _cuts;
    private readonly CaptureLoop _loop;
    private readonly DrillLoop _drills;
    private readonly SampleLoop _samples;
    private readonly TimeProvider _time;

    public CoordinatorJob(
        BackupSettings settings,
        JobContext context,
        ShardCopier copier,
        CaptureMetrics metrics,
        LoopSupervisor supervisor
    )
    {
        var time = context.Time;
        var remotes = settings.Shards.Skip(1).Select(url => new HttpShard(new Uri(url), context.Token, time));
        _monitor = new CaptureMonitor(metrics, StallThreshold, context.Logger);
        _cuts = new CutReader(context.Kafka, settings, time);
        var rounds = new CaptureRounds(settings, _cuts, new ShardDispatcher(copier, [.. remotes]), _monitor, time);
        var takeover = new BackupTakeover(settings, context.Kafka, time);
        _loop = new CaptureLoop(
            settings,
            cancellationToken => context.Storage.OpenOrCreateAsync(takeover, cancellationToken),
            rounds,
            _monitor,
            time
        );
        _drills = new DrillLoop(settings, context, () => _loop.Repository, _monitor.Defects, supervisor);
        _samples = new SampleLoop(settings, context.Kafka, _monitor, time, context.Logger);
        _time = time;
        Interval = settings.Interval;
    }

    public TimeSpan Interval { get; }

    public CaptureStatus Status => _monitor.Status;

    /// <summary>Null until a drill has finished.</summary>
    public DrillReport? LastDrill => _drills.Last;

    /// <summary>The number of defects in the newest recovery point. Null until the store has been read.</summary>
    public int? DefectCount => Status.Points is null ? null : _monitor.Defects.Current.GetOpen().Count;

    /// <summary>When the latest defect was found, even if it is repaired. Null if none is known.</summary>
    public DateTimeOffset? LastDefectAt => _monitor.Defects.Current.Defects is [.., var last] ? last.DetectedAt : null;

    /// <inheritdoc cref="SampleState.CheckedAt"/>
    public DateTimeOffset? CheckedAt => _samples.CheckedAt;

    public Task RunAsync(CancellationToken cancellationToken) =>
        Loops.RunAsync(
            cancellationToken,
            _loop.RunRoundsAsync,
            _loop.RunRetentionAsync,
            _loop.RunSweepsAsync,
            token => _samples.RunAsync(_loop, token),
            _drills.RunAsync
        );

    public JobReport Sync(SyncRequest request)
    {
        _cuts.Expect(request.ExpectedTopics);
        _loop.Guard.Receive(request);
        _loop.Triggers.Receive(request);
        var report = Status.ToReport();
        if (report.Backup is not { } backup)
            return report;
        backup = backup with { LastDrill = LastDrill, UnapprovedRetention = _loop.Guard.Unapproved };
        return report with
        {
            Backup = DefectReports.AddTo(backup, _monitor.Defects.Current, _samples.Warnings, _time.GetUtcNow()),
        };
    }
}
