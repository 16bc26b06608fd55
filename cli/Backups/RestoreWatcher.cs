using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Cli.Backups;

/// <summary>Prints the warnings, the progress and the faults of a running restore. Not thread-safe.</summary>
internal sealed class RestoreWatcher(RestoreRunner runner, CliConsole console, TimeProvider time)
{
    /// <summary>How long temporary failures may prevent progress before a command fails.</summary>
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(5);

    private readonly HashSet<string> _shownWarnings = new(StringComparer.Ordinal);
    private JobFault? _fault;
    private RestorePhase _phase;
    private string? _progress;
    private long _progressShownAt;

    /// <summary>Creates a runner that gives up after <see cref="RetryTimeout"/>.</summary>
    public static RestoreRunner CreateRunner(
        BackupRepository repository,
        ClusterClient client,
        RestoreSettings settings,
        TimeProvider time
    ) =>
        new(_ => Task.FromResult(repository), client, settings, time, NullLogger.Instance)
        {
            RetryTimeout = RetryTimeout,
        };

    /// <summary>Waits for an operation of the runner.</summary>
    public async Task WatchAsync(Task operation)
    {
        while (!operation.IsCompleted)
        {
            await Task.WhenAny(operation, Task.Delay(PollInterval, time, CancellationToken.None));
            Show(runner.Report);
        }

        await operation.WaitAsync(CancellationToken.None);
    }

    private void Show(JobReport current)
    {
        if (current.Restore is not { } report)
            return;
        if (!report.WasAlreadyCompleted)
        {
            foreach (var warning in report.Warnings.Where(_shownWarnings.Add))
                console.Warn(warning);
        }

        var isDue = report.Phase != _phase || time.GetElapsedTime(_progressShownAt) >= ProgressInterval;
        if (isDue && RestoreLines.Progress(report) is { } progress && progress != _progress)
        {
            console.Note(progress);
            _phase = report.Phase;
            _progress = progress;
            _progressShownAt = time.GetTimestamp();
        }

        if (current.Fault is { } fault && fault != _fault && report.Phase != RestorePhase.Failed)
            console.Warn(fault.Message);
        _fault = current.Fault;
    }
}
