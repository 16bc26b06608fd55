using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Requests final checkpoints from a running backup, as the worker does.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class CheckpointRequestTests(SharedCaptureBrokers brokers)
{
    [SkippableFact]
    public async Task Open_transaction_delays_only_the_requests_that_need_its_topic()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("final.busy");
        await kafka.CreateTopicAsync("final.quiet");
        await kafka.ProduceAsync("final.quiet", 0, "a");
        using var producer = kafka.CreateTransactionalProducer("final");
        producer.BeginTransaction();
        await SourceKafka.ProduceAsync(producer, "final.busy", 0, "open");
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("final."));
        var loop = backup.CreateLoop();
        loop.Triggers.Receive(new SyncRequest { CheckpointRequest = "all" });
        loop.Triggers.Receive(new SyncRequest { CheckpointRequest = "busy", CheckpointTopics = ["final.busy"] });
        loop.Triggers.Receive(new SyncRequest { CheckpointRequest = "quiet", CheckpointTopics = ["final.quiet"] });
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(3));

        var running = loop.RunRoundsAsync(stop.Token);
        await Eventually.TrueAsync(() => Task.FromResult(backup.Report is { Recent.Count: > 0 }), "a checkpoint");
        Assert.Equal(["quiet"], backup.Report.CompletedRequests);
        Assert.Equal(["a"], await folder.ReadValuesAsync(await folder.ReadCheckpointAsync(1), "final.quiet"));

        producer.CommitTransaction(SourceKafka.Timeout);
        await Eventually.TrueAsync(() => Task.FromResult(backup.Report.CompletedRequests.Count == 3), "all requests");
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.Equal(["open"], await folder.ReadValuesAsync(await folder.ReadCheckpointAsync(), "final.busy"));
    }
}
