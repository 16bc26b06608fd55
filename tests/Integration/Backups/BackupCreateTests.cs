using GitOpsKafka.Backup.Format;

namespace GitOpsKafka.Tests.Integration.Backups;

[Collection(SharedCaptureBrokers.Collection)]
public sealed class BackupCreateTests(SharedCaptureBrokers brokers) : IDisposable
{
    private readonly BackupFolder _folder = new();

    [SkippableFact]
    public async Task Second_run_adds_only_the_new_records_and_a_restore_has_all()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("nightly.orders");
        await kafka.ProduceAsync("nightly.orders", 0, "a", "b");
        (await CreateAsync(kafka, "nightly.orders")).EnsureSuccess();
        await kafka.ProduceAsync("nightly.orders", 0, "c");

        var second = (await CreateAsync(kafka, "nightly.orders", "--git-commit=4f2a91c0", "-o=json")).EnsureSuccess();
        var restore = await BackupCli.RunAsync(
            "restore",
            $"--from={_folder.Location.Path}",
            $"--bootstrap-servers={kafka.Connection.Bootstrap}",
            "--at-commit=4f2a91c",
            "--rename=*=copy.*",
            "--no-fence"
        );

        restore.EnsureSuccess();
        Assert.Equal(1, (int)JsonNode.Parse(second.Output)!["records"]!);
        Assert.Equal([(0, "a"), (1, "b"), (2, "c")], kafka.Consume("copy.nightly.orders"));
    }

    [SkippableFact]
    public async Task Records_that_were_deleted_between_two_runs_fail_the_second_run_only()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("nightly.clicks");
        (await CreateAsync(kafka, "nightly.clicks")).EnsureSuccess();
        await kafka.ProduceAsync("nightly.clicks", 0, "a", "b", "c");
        await kafka.Admin.DeleteRecordsAsync([new("nightly.clicks", 0, 2)]);

        var second = await CreateAsync(kafka, "nightly.clicks");

        Assert.Equal(1, second.ExitCode);
        Assert.Contains("Kafka deleted offsets 0 to 1 of partition 0 of nightly.clicks", second.Error);
        (await CreateAsync(kafka, "nightly.clicks")).EnsureSuccess();
    }

    [SkippableFact]
    public async Task Gap_that_an_interrupted_run_found_fails_the_next_run()
    {
        const string Topic = "nightly.views";
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(Topic);
        (await CreateAsync(kafka, Topic)).EnsureSuccess();
        await kafka.ProduceAsync(Topic, 0, "a", "b", "c");
        await kafka.Admin.DeleteRecordsAsync([new(Topic, 0, 2)]);
        var owner = (await BackupRepository.OpenAsync(_folder.Store, key: null, default)).Format.Owner;
        using var interrupted = new SteppedBackup(
            kafka,
            _folder,
            SteppedBackup.Selecting(Topic) with
            {
                Owner = owner,
            }
        );
        await interrupted.RunRoundAsync();

        var next = await CreateAsync(kafka, Topic);

        Assert.Equal(1, next.ExitCode);
        Assert.Contains($"Kafka deleted offsets 0 to 1 of partition 0 of {Topic}", next.Error);
    }

    [SkippableFact]
    public async Task Records_that_were_deleted_from_an_added_partition_are_a_gap()
    {
        const string Topic = "nightly.carts";
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(Topic);
        (await CreateAsync(kafka, Topic)).EnsureSuccess();
        await kafka.Admin.CreatePartitionsAsync([new() { Topic = Topic, IncreaseTo = 2 }]);
        await Eventually.TrueAsync(
            async () => await kafka.FindTopicAsync(Topic) is { Partitions: [_, { Leader: not null }] },
            "the new partition"
        );
        using var producer = kafka.CreateProducer(new());
        await SourceKafka.ProduceAsync(producer, Topic, 1, "a", "b", "c");
        await kafka.Admin.DeleteRecordsAsync([new(Topic, 1, 2)]);

        var second = await CreateAsync(kafka, Topic);

        Assert.Equal(1, second.ExitCode);
        Assert.Contains($"Kafka deleted offsets 0 to 1 of partition 1 of {Topic}", second.Error);
    }

    [SkippableFact]
    public async Task Topic_that_a_run_leaves_out_and_a_misspelled_group_are_named()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("nightly.kept");
        await kafka.CreateTopicAsync("nightly.dropped");
        (await CreateAsync(kafka, "nightly.kept", "--include-topic=nightly.dropped")).EnsureSuccess();

        var second = (await CreateAsync(kafka, "nightly.kept")).EnsureSuccess();
        var plan = await BackupCli.RunAsync(
            "restore",
            $"--from={_folder.Location.Path}",
            "--include-group=biling",
            "--dry-run"
        );

        Assert.Contains("topic nightly.dropped was deleted or is no longer selected", second.Error);
        Assert.Contains("No group of the restored topics matches biling", plan.Output + plan.Error);
    }

    [SkippableFact]
    public async Task Record_behind_an_open_transaction_fails_the_run()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("nightly.payments");
        using var producer = kafka.CreateTransactionalProducer("nightly");
        producer.BeginTransaction();
        await SourceKafka.ProduceAsync(producer, "nightly.payments", 0, "open");
        await kafka.ProduceAsync("nightly.payments", 0, "acknowledged");

        var run = await CreateAsync(kafka, "nightly.payments", "--timeout=1s");
        producer.AbortTransaction();

        Assert.Equal(1, run.ExitCode);
        Assert.Contains("A transaction at offset 0", run.Error);
    }

    [SkippableTheory]
    [InlineData("nightly.sampled", "--verify=false")]
    [SoakData("nightly.verified", "--verify")]
    public async Task Records_of_a_lost_pack_are_copied_again(string topic, string flag)
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(topic);
        await kafka.ProduceAsync(topic, 0, "a", "b");
        (await CreateAsync(kafka, topic)).EnsureSuccess();
        File.Delete(Directory.GetFiles(Path.Combine(_folder.Location.Path!, "packs")).Single());

        var second = (await CreateAsync(kafka, topic, flag)).EnsureSuccess();

        Assert.Contains("found before the repair", second.Error);
        Assert.Contains("compared 2 repaired records with Kafka", second.Error);
        Assert.Equal(["a", "b"], await _folder.ReadValuesAsync(await _folder.ReadCheckpointAsync(), topic));
    }

    [SkippableFact]
    public async Task Misspelled_topic_fails_the_run()
    {
        var run = await CreateAsync((await brokers.GetAsync()).Kafka, "nightly.odrers", "--include-group=biling");

        Assert.Equal(1, run.ExitCode);
        Assert.Contains("no topic matches nightly.odrers", run.Error);
        Assert.Contains("matches biling", run.Error);
        var verify = await BackupCli.RunAsync(
            "verify",
            $"--from={_folder.Location.Path}",
            "--against-cluster",
            $"--bootstrap-servers={(await brokers.GetAsync()).Kafka.Connection.Bootstrap}"
        );
        Assert.Equal(2, verify.ExitCode);
        Assert.Contains("has no topics", verify.Error);
    }

    [SkippableFact]
    public async Task Backup_of_a_KafkaBackup_is_not_changed()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var backup = new SteppedBackup(kafka, _folder, SteppedBackup.Selecting("nightly.none"));
        await backup.RunRoundAsync();

        var run = await CreateAsync(kafka, "nightly.*");

        Assert.Equal(2, run.ExitCode);
        Assert.Contains("belongs to streaming/orders", run.Error);
        Assert.Equal(1, (await _folder.ReadCheckpointAsync()).Sequence);
    }

    public void Dispose() => _folder.Dispose();

    private Task<ToolRun> CreateAsync(SourceKafka kafka, string topic, params string[] flags) =>
        BackupCli.RunAsync([
            "create",
            $"--to={_folder.Location.Path}",
            $"--bootstrap-servers={kafka.Connection.Bootstrap}",
            $"--include-topic={topic}",
            .. flags,
        ]);
}
