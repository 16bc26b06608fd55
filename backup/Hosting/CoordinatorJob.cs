using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Platform.Backups;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>The job of shard 0 of a backup: the rounds, the retention and the drills.</summary>
internal sealed class CoordinatorJob : IJob, IDisposable
{
    /// <summary>A transaction times out after one minute, unless its producer has raised the timeout.</summary>
    private static readonly TimeSpan StallThreshold = TimeSpan.FromMinutes(5);

    private readonly HttpClient _http = HttpShard.CreateClient();
    private readonly CaptureMonitor _monitor;
    private readonly CaptureLoop _loop;
    private readonly DrillLoop _drills;

    public CoordinatorJob(
        BackupSettings settings,
        JobContext context,
        ShardCopier copier,
        CaptureMetrics metrics,
        LoopSupervisor supervisor
    )
    {
        var time = context.Time;
        var remotes = settings.Shards.Skip(1).Select(url => new HttpShard(_http, new Uri(url), context.Token, time));
        _monitor = new CaptureMonitor(metrics, StallThreshold, context.Logger);
        var rounds = new CaptureRounds(
            settings,
            new CutReader(context.Kafka, settings, time),
            new ShardDispatcher(copier, [.. remotes]),
            _monitor,
            time
        );
        _loop = new CaptureLoop(
            settings,
            cancellationToken => context.Storage.OpenOrCreateAsync(settings.Owner, cancellationToken),
            rounds,
            _monitor,
            time
        );
        _drills = new DrillLoop(settings, context, () => _loop.Repository, supervisor);
        Interval = settings.Interval;
    }

    public TimeSpan Interval { get; }

    public CaptureStatus Status => _monitor.Status;

    /// <summary>Null until a drill has finished.</summary>
    public DrillReport? LastDrill => _drills.Last;

    public Task RunAsync(CancellationToken cancellationToken) =>
        Loops.RunAsync(
            cancellationToken,
            _loop.RunRoundsAsync,
            _loop.RunRetentionAsync,
            _loop.RunSweepsAsync,
            _drills.RunAsync
        );

    public JobReport Sync(SyncRequest request)
    {
        _loop.Triggers.Receive(request);
        var report = Status.ToReport();
        return report.Backup is { } backup ? report with { Backup = backup with { LastDrill = LastDrill } } : report;
    }

    public void Dispose() => _http.Dispose();
}
