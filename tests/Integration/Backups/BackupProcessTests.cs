using System.Net;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Runs the program of the backup pods against a real broker.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class BackupProcessTests(SharedCaptureBrokers brokers) : IDisposable
{
    private readonly BackupFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Two_shards_share_the_partitions_and_the_coordinator_replaces_a_stopped_one()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("shards.orders", 4);
        await using var coordinator = new BackupProcess();
        await using var shard = new BackupProcess(shard: 1);
        var job = CreateJob(kafka, SteppedBackup.Selecting("shards.") with { Shards = [coordinator.Url, shard.Url] });
        await ProduceAsync("a");
        await shard.StartAsync(job);
        await coordinator.StartAsync(job);

        Assert.Empty((await coordinator.CheckpointAsync()).Warnings);
        Assert.Equal(2, await coordinator.ReadMetricAsync("gitopskafka_backup_records_total"));
        Assert.Equal(2, await shard.ReadMetricAsync("gitopskafka_backup_records_total"));
        Assert.Null(await shard.ReadMetricAsync("gitopskafka_backup_failing"));

        Assert.True(await shard.StopAsync());
        Assert.Equal(0, shard.Process.ExitCode);
        await ProduceAsync("b");
        var report = await coordinator.CheckpointAsync();

        Assert.Equal(BackupReasons.ShardUnavailable, Assert.Single(report.Warnings).Reason);
        var checkpoint = await _folder.ReadCheckpointAsync();
        for (var partition = 0; partition < 4; partition++)
            Assert.Equal(["a", "b"], await _folder.ReadValuesAsync(checkpoint, "shards.orders", partition));

        async Task ProduceAsync(string value)
        {
            using var producer = kafka.CreateProducer();
            for (var partition = 0; partition < 4; partition++)
                await SourceKafka.ProduceAsync(producer, "shards.orders", partition, value);
        }
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Pod_reports_a_store_fault_recovers_and_resumes_after_a_restart()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("pod.orders");
        await kafka.ProduceAsync("pod.orders", 0, "a");
        await BackupRepository.OpenOrCreateAsync(_folder.Store, "another/owner", null, TimeProvider.System, default);
        await using var pod = new BackupProcess();
        var job = CreateJob(kafka, SteppedBackup.Selecting("pod."));
        await pod.StartAsync(job);

        var rejected = await pod.WaitForAsync(report => report.Fault is not null);
        Assert.Equal(BackupReasons.StorageNotOwned, rejected.Fault!.Reason);
        Assert.Equal(HttpStatusCode.OK, (await pod.GetAsync("/readyz")).StatusCode);
        await AssertRejectsBadRequestsAsync(pod);

        await _folder.Store.DeleteAsync(ObjectKeys.Format, default);
        var recovered = await pod.WaitForAsync(
            report => report.Backup?.Recent is [.., { Commit: "c0ffee" }],
            new SyncRequest { Commit = "c0ffee" }
        );
        var last = recovered.Backup!.Recent[^1];
        Assert.Null(recovered.Fault);
        Assert.Equal(
            last.Time.ToUnixTimeSeconds(),
            await pod.ReadMetricAsync("gitopskafka_backup_last_recoverable_timestamp_seconds")
        );
        Assert.True(await pod.StopAsync());
        Assert.Equal(0, pod.Process.ExitCode);

        await kafka.ProduceAsync("pod.orders", 0, "b");
        await pod.StartAsync(job);
        Assert.Contains(last, (await pod.CheckpointAsync()).Recent);
        Assert.Equal(["a", "b"], await _folder.ReadValuesAsync(await _folder.ReadCheckpointAsync(), "pod.orders"));
        Assert.DoesNotContain(BackupProcess.Token, pod.Log, StringComparison.Ordinal);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Retention_expires_checkpoints_and_keeps_the_records_that_Kafka_has()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("expiry.orders");
        await kafka.ProduceAsync("expiry.orders", 0, "a");
        var settings = SteppedBackup.Selecting("expiry.") with
        {
            Interval = TimeSpan.FromMilliseconds(100),
            Retention = TimeSpan.FromMilliseconds(500),
        };
        await using var pod = new BackupProcess();
        await pod.StartAsync(CreateJob(kafka, settings));

        await pod.WaitForAsync(report => report.Backup?.First?.Sequence > 1);
        await pod.KillAsync();

        Assert.Null(await _folder.Store.GetAsync(ObjectKeys.Checkpoint(1), default));
        Assert.Equal(["a"], await _folder.ReadValuesAsync(await _folder.ReadCheckpointAsync(), "expiry.orders"));
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Pods_run_a_drill_and_a_restore_and_cancel_a_failed_one()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("source.orders");
        await kafka.ProduceAsync("source.orders", 0, "a", "b");
        using (var stepped = new SteppedBackup(kafka, _folder, SteppedBackup.Selecting("source.")))
            await stepped.RunRoundAsync();
        await using var backup = new BackupProcess();
        await using var restore = new BackupProcess();
        var drill = new DrillSettings { Interval = TimeSpan.FromHours(1) };
        var job = CreateJob(kafka, SteppedBackup.Selecting("source.") with { Drill = drill });
        var renamed = new RestoreSettings { Id = "copy", Rename = [new() { From = "source.*", To = "copy.*" }] };
        await backup.StartAsync(job);
        await restore.StartAsync(job with { Backup = null, Restore = renamed });

        var drilled = (await backup.WaitForAsync(report => report.Backup?.LastDrill is not null)).Backup!.LastDrill!;
        Assert.Equal((null, 2L), (drilled.Fault, drilled.Records));
        Assert.Equal(1, await backup.ReadMetricAsync("gitopskafka_backup_drill_succeeded"));
        await restore.WaitForAsync(report => report.Restore?.Phase == RestorePhase.Completed);
        Assert.Equal(kafka.Consume("source.orders"), kafka.Consume("copy.orders"));
        Assert.True(await restore.StopAsync());
        Assert.Equal(0, restore.Process.ExitCode);

        await restore.StartAsync(job with { Backup = null, Restore = renamed with { Id = "again" } });
        await restore.WaitForAsync(report => report.Fault?.Reason == BackupReasons.TargetNotEmpty);
        Assert.Equal(1, await restore.ReadMetricAsync("gitopskafka_restore_failing"));
        var cancel = new SyncRequest { Cancel = true };
        await restore.WaitForAsync(report => report.Fault?.Reason == BackupReasons.RestoreCanceled, cancel);
    }

    [Fact]
    public async Task Unreachable_Kafka_is_a_fault_and_not_an_empty_checkpoint()
    {
        using var closed = LoopbackPort.Reserve();
        await using var pod = new BackupProcess();
        var job = BackupProcess.CreateJob(closed.Address, _folder.Location);
        await pod.StartAsync(job with { Backup = SteppedBackup.Selecting("") });

        var report = await pod.WaitForAsync(current => current.Fault is not null);

        Assert.Equal(BackupReasons.KafkaRequestFailed, report.Fault!.Reason);
        Assert.Contains(closed.Address, report.Fault.Message, StringComparison.Ordinal);
        Assert.Equal(1, await pod.ReadMetricAsync("gitopskafka_backup_failing"));
        Assert.Empty(await _folder.Store.ListAsync(ObjectKeys.Checkpoints, default).ToListAsync());
    }

    private static async Task AssertRejectsBadRequestsAsync(BackupProcess pod)
    {
        foreach (var route in new[] { BackupJob.SyncRoute, CopyRequest.Route })
        {
            Assert.Equal(HttpStatusCode.Unauthorized, (await pod.PostAsync(route, "{}", token: null)).StatusCode);
            Assert.Equal(HttpStatusCode.Unauthorized, (await pod.PostAsync(route, "{}", "wrong")).StatusCode);
            Assert.Equal(HttpStatusCode.BadRequest, (await pod.PostAsync(route, "{", BackupProcess.Token)).StatusCode);
        }
    }

    private BackupJob CreateJob(SourceKafka kafka, BackupSettings settings) =>
        BackupProcess.CreateJob(kafka.Connection.Bootstrap, _folder.Location) with
        {
            Backup = settings,
        };
}
