using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

public sealed class PausedRestoreTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Paused_restore_keeps_its_pin_and_creates_none(bool hasStarted)
    {
        using var store = new MemoryObjectStore();
        var backup = await SampleBackup.CreateAsync(store);
        if (hasStarted)
            await RestorePins.AcquireAsync(backup.Repository, "undo", backup.Time, default);
        var connection = new KafkaConnection { Bootstrap = "kafka.invalid:9092" };
        using var client = ClusterClientFactory.Create(connection, backup.Time);
        using var runner = new RestoreRunner(
            _ => Task.FromResult(backup.Repository),
            client,
            new RestoreSettings { Id = "undo" },
            backup.Time,
            NullLogger.Instance
        )
        {
            Pause = "it is suspended",
        };
        using var stop = new CancellationTokenSource();

        var run = runner.RunAsync(stop.Token);
        for (var hours = 0; hours < 2 * RestorePins.Lifetime.TotalHours; hours += 6)
        {
            backup.Time.Advance(TimeSpan.FromHours(6));
            await Task.Delay(10);
        }

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);
        var pins = await RestorePins.ListActiveAsync(backup.Repository, backup.Time, default);
        Assert.Equal(hasStarted, pins.Contains("undo"));
    }
}
