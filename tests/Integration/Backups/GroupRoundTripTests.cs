using Confluent.Kafka;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up and restores share groups, streams groups and groups that the backup may not read.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class GroupRoundTripTests(SharedCaptureBrokers brokers)
{
    [SkippableFact, Trait("Category", "Soak")]
    public async Task Share_consumer_continues_at_its_first_unprocessed_record()
    {
        var broker = await brokers.GetAsync();
        var kafka = broker.Kafka;
        var tools = new GroupTools(broker.Distribution, kafka.Connection.Bootstrap);
        var jobs = Enumerable.Range(0, 15).Select(number => $"job-{number}").ToArray();
        await kafka.CreateTopicAsync("queue.jobs", partitions: 2);
        await kafka.ProduceAsync("queue.jobs", 0, jobs[..5]);
        await tools.ConfigureAsync("queue.workers", "share.auto.offset.reset=by_duration:PT1H");
        await tools.ConfigureAsync("queue.future", "consumer.session.timeout.ms=50000");
        Assert.Equal(jobs[..5], await tools.ConsumeAsync("queue.workers", "queue.jobs", 5));
        await kafka.ProduceAsync("queue.jobs", 0, jobs[5..]);
        await kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset("queue.jobs", 0, 2)]);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("queue."));
        await backup.RunRoundAsync();
        var target = await brokers.GetAsync("4.2.1");

        var run = await RestoreAsync(folder, target.Kafka);

        tools = new GroupTools(target.Distribution, target.Kafka.Connection.Bootstrap);
        Assert.Contains("share.auto.offset.reset=by_duration:PT1H", await tools.DescribeConfigAsync("queue.workers"));
        Assert.Contains("consumer.session.timeout.ms=50000", await tools.DescribeConfigAsync("queue.future"));
        Assert.Equal(jobs[5..], await tools.ConsumeAsync("queue.workers", "queue.jobs", 10));
        Assert.Contains("queue.workers had no start offset in queue.jobs-1", run.Output + run.Error);

        // The backup has not disturbed the group, and reads the last acknowledgements of Kafka 4.2 too.
        tools = new GroupTools(broker.Distribution, kafka.Connection.Bootstrap);
        Assert.Equal(jobs[5..], await tools.ConsumeAsync("queue.workers", "queue.jobs", 10));
        using var secondFolder = new BackupFolder();
        using var second = new SteppedBackup(target.Kafka, secondFolder, SteppedBackup.Selecting("queue."));
        Assert.Equal(
            [13, 0],
            (await second.RunRoundAsync()).Groups.SelectMany(group => group.Offsets, (_, start) => start.Offset)
        );
    }

    [SkippableFact, Trait("Category", "Soak")]
    public async Task Share_group_that_reads_committed_records_starts_after_those_that_it_acknowledged()
    {
        const string Topic = "ledger.entries";
        var broker = await brokers.GetAsync();
        var kafka = broker.Kafka;
        var tools = new GroupTools(broker.Distribution, kafka.Connection.Bootstrap);
        await kafka.CreateTopicAsync(Topic);
        using var producer = kafka.CreateTransactionalProducer("ledger");
        foreach (var committed in new[] { "first", "second" })
        {
            producer.BeginTransaction();
            await SourceKafka.ProduceAsync(producer, Topic, 0, "aborted", "aborted");
            producer.AbortTransaction();
            producer.BeginTransaction();
            await SourceKafka.ProduceAsync(producer, Topic, 0, committed);
            producer.CommitTransaction();
        }

        await tools.ConfigureAsync(
            "ledger.workers",
            "share.auto.offset.reset=earliest,share.isolation.level=read_committed"
        );
        Assert.Equal(["first", "second"], await tools.ConsumeAsync("ledger.workers", Topic, 2));
        await kafka.ProduceAsync(Topic, 0, "third");
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("ledger."));

        var start = (await backup.RunRoundAsync()).Groups.Single().Offsets.Single().Offset;

        var remaining = kafka.Consume(Topic).Where(record => record.Offset >= start);
        Assert.Equal(["third"], remaining.Select(record => record.Value));
    }

    [SkippableFact, Trait("Category", "Soak")]
    public async Task Streams_group_joins_the_target_with_its_offsets()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("topology.input");
        await kafka.ProduceAsync("topology.input", 0, "a", "b", "c");
        await kafka.CommitAsync("topology.app", "topology.input", 0, 2);
        await JoinAsync(kafka);
        using var folder = new BackupFolder();
        var settings = SteppedBackup.Selecting("topology.") with { Topics = new() { Include = ["topology.input"] } };
        using var backup = new SteppedBackup(kafka, folder, settings);
        await backup.RunRoundAsync();
        var target = (await brokers.GetAsync("4.2.1")).Kafka;

        await RestoreAsync(folder, target);

        await JoinAsync(target);
        Assert.Equal(2, await ReadCommittedAsync(target, "topology.app", "topology.input"));

        static async Task JoinAsync(SourceKafka cluster)
        {
            var join = StreamsGroupJoin.Create("topology.app", "topology.input");
            Assert.Equal(ErrorCode.NoError, await cluster.Client.SendAnyAsync(join, default));
        }
    }

    [SkippableFact]
    public async Task Group_that_the_backup_may_not_read_is_named_and_blocks_nothing()
    {
        var broker = await brokers.GetAsync();
        var kafka = broker.Kafka;
        await kafka.CreateTopicAsync("tenant.orders");
        await kafka.ProduceAsync("tenant.orders", 0, "a", "b", "c");
        await kafka.CommitAsync("tenant.own", "tenant.orders", 0, 2);
        await kafka.CommitAsync("tenant.foreign", "tenant.orders", 0, 1);
        using var folder = new BackupFolder();
        using (var unrestricted = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("tenant.")))
            await unrestricted.RunRoundAsync();
        await using var user = await RestrictedUser.CreateAsync(broker, "tenant.orders", "tenant.own");
        using var backup = new SteppedBackup(user.Kafka, folder, SteppedBackup.Selecting("tenant."));

        var checkpoint = await backup.RunRoundAsync("before-deletion");
        var run = await RestoreAsync(folder, kafka, "--rename", "tenant.orders=tenant-copy");

        Assert.Empty(backup.Report.Warnings);
        Assert.Equal(["before-deletion"], checkpoint.CompletedRequests);
        Assert.Contains("the offsets of 1 group (tenant.foreign)", backup.Report.SkippedGroups?.Message);
        Assert.Contains("did not let the backup read their offsets: tenant.foreign.", run.Output + run.Error);
        Assert.Contains("did not let the backup read it: tenant.own.", run.Output + run.Error);
        Assert.Equal(2, await ReadCommittedAsync(kafka, "tenant.own", "tenant-copy"));
        Assert.Equal(Offset.Unset.Value, await ReadCommittedAsync(kafka, "tenant.foreign", "tenant-copy"));
    }

    [SkippableFact]
    public async Task Named_group_that_is_not_listed_is_reported_if_Kafka_denies_it()
    {
        var broker = await brokers.GetAsync();
        await broker.Kafka.CreateTopicAsync("hidden.orders");
        await using var user = await RestrictedUser.CreateAsync(broker, "hidden.orders", "hidden.own");
        using var folder = new BackupFolder();
        var groups = new NameSelection { Include = ["hidden.own", "hidden.billing"] };
        using var backup = new SteppedBackup(
            user.Kafka,
            folder,
            SteppedBackup.Selecting("hidden.") with
            {
                Groups = groups,
            }
        );

        var checkpoint = await backup.RunRoundAsync();

        Assert.Equal(["hidden.billing"], checkpoint.UnreadableGroups);
        Assert.Empty(checkpoint.Groups);
    }

    private static async Task<long> ReadCommittedAsync(SourceKafka kafka, string group, string topic) =>
        (await kafka.Admin.ListConsumerGroupOffsetsAsync([new(group, [new(topic, 0)])]))[0].Partitions[0].Offset;

    private static async Task<ToolRun> RestoreAsync(BackupFolder folder, SourceKafka target, params string[] flags)
    {
        string[] arguments =
        [
            "restore",
            "--from",
            folder.Store.Location,
            "--bootstrap-servers",
            target.Connection.Bootstrap,
        ];
        return (await BackupCli.RunAsync([.. arguments, .. flags])).EnsureSuccess();
    }
}
