using GitOpsKafka.Backup;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>
/// Runs the rounds in the test's process, because starting a process costs more than the rest of a history. A kill
/// suspends the backup forever at one of its writes to the store, so it cannot clean up, and discards its memory.
/// </summary>
internal sealed class InProcessHistoryBackup(
    SourceKafka kafka,
    BackupFolder folder,
    BackupSettings settings,
    HistoryLog log
) : IHistoryBackup
{
    private readonly List<SteppedBackup> _started = [new(kafka, folder, settings)];

    public async Task RunRoundAsync()
    {
        try
        {
            var checkpoint = await _started[^1].RunRoundAsync();
            log.Write($"stored checkpoint {checkpoint.Sequence}, complete: {checkpoint.IsComplete}");
        }
        catch (BackupException failure)
        {
            log.Write($"the round failed: {failure.Message}");
        }
    }

    public async Task KillDuringRoundAsync(Random random)
    {
        var killed = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var remainingWrites = random.Next(3);
        _started[^1].BeforeCreate = key =>
        {
            var isData = key.Contains('/', StringComparison.Ordinal);
            if (!isData || Interlocked.Decrement(ref remainingWrites) >= 0)
                return Task.CompletedTask;
            killed.TrySetResult(key);
            return new TaskCompletionSource().Task;
        };
        await await Task.WhenAny(RunRoundAsync(), killed.Task);
        _started.Add(new SteppedBackup(kafka, folder, settings));
        if (!killed.Task.IsCompleted)
            return;
        log.Write($"killed the backup before it wrote {await killed.Task}");
        log.Count(HistoryEvent.BackupKillAtStoreWrite);
    }

    public ValueTask DisposeAsync()
    {
        foreach (var backup in _started)
            backup.Dispose();
        return ValueTask.CompletedTask;
    }
}
