using System.Security.Cryptography;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

[Trait("Category", "Soak")]
public sealed class RestoreFailoverTests
{
    private const int Partitions = 6;
    private const int Records = 3000;

    [SkippableFact]
    public async Task Throttled_restore_survives_the_loss_of_a_leader()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var cluster = await KafkaBrokers.StartAsync(3, default);
        using var kafka = new SourceKafka(cluster.BootstrapServers);
        var scenario = await RestoreScenario.CreateAsync(kafka);
        scenario.Backup.BlockLength = 32 << 10;
        scenario.AddTopic(scenario.Orders, Partitions, "min.insync.replicas=2");
        scenario.Backup.Topics[scenario.Orders] = scenario.Backup.Topics[scenario.Orders] with
        {
            ReplicationFactor = 3,
        };
        var records = RestoreScenario
            .Sequence(Records)
            .ConvertAll(record => record with { Value = RandomNumberGenerator.GetHexString(2048) });
        for (var partition = 0; partition < Partitions; partition++)
            scenario.Backup.Add(scenario.Orders, partition, [.. records]);
        await scenario.CommitAsync(new GroupState(scenario.Billing, [new(scenario.Orders, 0, 5)]));

        // The first commit creates the offsets topic, which needs all three brokers.
        await kafka.CreateTopicAsync("other");
        await kafka.CommitAsync("other", "other", 0, 0);
        var quota = new LiveQuota(
            new Dictionary<string, string?> { ["client-id"] = null },
            new Dictionary<string, double> { ["producer_byte_rate"] = 300_000 }
        );
        await kafka.Client.SendAnyAsync(SetQuotaMessage.Merge([quota]), default);
        using var runner = scenario.CreateRunner();

        var run = runner.RunAsync(default);
        await Eventually.TrueAsync(() => Task.FromResult(runner.Report.Restore!.RestoredRecords > Records), "records");
        await cluster.Nodes[0].KillAsync();
        Assert.Equal(RestorePhase.Restoring, runner.Report.Restore!.Phase);
        await run.WaitAsync(TimeSpan.FromMinutes(3));

        Assert.Equal((RestorePhase.Completed, null), (runner.Report.Restore.Phase, runner.Report.Fault));
        Assert.All(Enumerable.Range(0, Partitions), index =>
            Assert.Equal(records, scenario.Read(scenario.Orders, index))
        );
        Assert.Equal(records[5], scenario.ReadNext(scenario.Billing, scenario.Orders));

        // The broker that is down is still registered, so it does not lower the replication factor.
        var reader = await BackupReader.OpenAsync(scenario.Backup.Repository, default);
        var copy = new RestoreSettings { Id = "copy", Rename = [new() { From = scenario.Orders, To = "copy" }] };
        var plan = await RestorePlanner.PlanAsync(reader, copy, TimeProvider.System.GetUtcNow(), default);
        var (stored, _) = await new TargetCheck(reader, kafka.Client, TimeProvider.System).CheckAsync(
            plan,
            copy,
            default
        );
        Assert.Equal(2, (await kafka.Client.DescribeAsync([], default)).Brokers.Length);
        Assert.Equal(3, Assert.Single(stored.Targets).ReplicationFactor);
    }
}
