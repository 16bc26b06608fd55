using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Backups.Hosting;

public sealed class JobContextTests
{
    private const string Job = """
        {"tokenFile": "token", "storage": {"path": "/backup"}, "restore": {"id": "a"},
         "kafka": {"bootstrap": "kafka.invalid:9092", "external": {"resource": "legacy", "clusterId": "abc",
           "secretsFolder": "secrets", "connection": {"bootstrapServers": "kafka.invalid:9092"}}}}
        """;

    [Fact]
    public void Job_waits_while_the_limits_of_its_cluster_are_unknown()
    {
        using var folder = new TemporaryFolder();
        var options = Options.Create(new JobOptions { File = folder.File("job.json", Job), Shard = 0 });
        using var context = new JobContext(options, new FakeTimeProvider(), NullLoggerFactory.Instance);

        context.UpdateLimits(null);
        Assert.False(context.WaitForLimitsAsync(default).IsCompleted);

        context.UpdateLimits(context.Job.Kafka.External! with { IsReadOnly = true });
        context.UpdateLimits(null);
        Assert.True(context.WaitForLimitsAsync(default).IsCompletedSuccessfully);
        Assert.True(context.Kafka.External!.IsReadOnly);
    }

    /// <summary>The restore is paused, so it reports its start without a connection to Kafka.</summary>
    [Fact]
    public async Task Restore_does_not_start_after_a_request_without_limits()
    {
        using var folder = new TemporaryFolder();
        var time = new FakeTimeProvider();
        var path = folder.Folder("backup");
        using var store = new VolumeObjectStore(path, time);
        await SampleBackup.CreateAsync(store);
        var file = folder.File("job.json", Job.Replace("/backup", path, StringComparison.Ordinal));
        var options = Options.Create(new JobOptions { File = file, Shard = 0 });
        using var context = new JobContext(options, time, NullLoggerFactory.Instance);
        using var job = new RestoreJob(context.Job.Restore!, context);
        using var stop = new CancellationTokenSource();

        job.Sync(new SyncRequest { Pause = "it is suspended" });
        var run = job.RunAsync(stop.Token);
        Assert.Null(await PollAsync(attempts: 50));

        context.UpdateLimits(context.Job.Kafka.External);
        Assert.Equal(BackupReasons.Paused, await PollAsync(attempts: 3000));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);

        async Task<string?> PollAsync(int attempts)
        {
            for (; attempts > 0 && job.Report.Fault is null; attempts--)
            {
                time.Advance(TimeSpan.FromSeconds(5));
                await Task.Delay(10);
            }

            return job.Report.Fault?.Reason;
        }
    }
}
