using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>Runs the program of a backup pod, and kills it with SIGKILL.</summary>
internal sealed class ProcessHistoryBackup(BackupJob job, BackupFolder folder, HistoryLog log) : IHistoryBackup
{
    private readonly BackupProcess _process = new();
    private bool _isRunning;
    private int _commits;

    public async Task RunRoundAsync()
    {
        var commit = await StartRoundAsync();
        await Eventually.TrueAsync(
            async () =>
            {
                var report = await _process.SyncAsync();
                if (report.Fault is null)
                    return report.Backup?.Topics > 0 && (await folder.ReadCheckpointAsync()).Commit == commit;
                log.Write($"the round failed: {report.Fault.Message}");
                return true;
            },
            "a round of the backup process",
            ClientCalls.Timeout
        );
    }

    public async Task KillDuringRoundAsync(Random random)
    {
        await StartRoundAsync();
        await Task.Delay(random.Next(200));
        await _process.KillAsync();
        _isRunning = false;
        log.Write("killed the backup process");
        log.Count(HistoryEvent.BackupProcessKill);
    }

    public ValueTask DisposeAsync() => _process.DisposeAsync();

    /// <returns>The new Git commit, which starts a round immediately.</returns>
    private async Task<string> StartRoundAsync()
    {
        if (!_isRunning)
            await _process.StartAsync(job);
        _isRunning = true;
        var commit = $"{++_commits:x40}";
        await _process.SyncAsync(new SyncRequest { Commit = commit });
        return commit;
    }
}
