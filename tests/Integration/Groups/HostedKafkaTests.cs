using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using GitOpsKafka.Tests.Integration.Import;
using GitOpsKafka.Tests.Integration.Users;

namespace GitOpsKafka.Tests.Integration.Groups;

/// <summary>Uses a real broker that hides or denies its internal topics, as hosted services do.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class HostedKafkaTests(SharedCaptureBrokers brokers)
{
    private const long CommittedOffset = 1;
    private const long ResetOffset = 2;

    private static readonly string[] InternalTopics =
    [
        "__consumer_offsets",
        "__transaction_state",
        "__share_group_state",
    ];

    [SkippableTheory]
    [InlineData(OfferedVersions.Kafka)]
    [InlineData(OfferedVersions.Redpanda)]
    public async Task Offsets_are_read_and_reset_with_the_versions_of_an_older_server(string server)
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var name = $"hosted-{server}";
        await FillAsync(kafka, name);
        var versions = new OfferedVersions(server);
        await using var proxy = RewritingProxy.WithHiddenTopics(kafka.Connection.Bootstrap, versions);
        using var admin = new KafkaAdmin(proxy.Address, SourceKafka.Timeout);

        await AssertResetAsync(admin, kafka, name);
        var share = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.DescribeGroupPositionAsync($"{name}-share", isShareGroup: true, default)
        );

        Assert.True(share.IsRejection);
        Assert.Contains("does not support the request DescribeShareGroupOffsets", share.Message);
        Assert.Empty(versions.Violations);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Reset_lag_backup_import_and_console_need_no_internal_topic()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var settings = new Dictionary<string, string>(AclTestBroker.AuthorizerConfig)
        {
            ["super.users"] = "User:admin",
            ["allow.everyone.if.no.acl.found"] = "true",
        };
        await using var broker = await KafkaBroker.StartNewAsync(default, settings: settings);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        await FillAsync(kafka, "invoices");
        await FillAsync(kafka, "receipts");
        using (var producer = kafka.CreateTransactionalProducer("billing"))
            Assert.NotNull(await kafka.FindTopicAsync("__transaction_state"));
        await DenyInternalTopicsAsync(broker, kafka);
        await using var proxy = RewritingProxy.WithHiddenTopics(broker.BootstrapServers);

        // Kafka lists the topics for neither address. A request by name is denied by the broker, and unknown to the proxy.
        foreach (var (address, name) in new[] { (broker.BootstrapServers, "invoices"), (proxy.Address, "receipts") })
        {
            using var admin = new KafkaAdmin(address, SourceKafka.Timeout);
            await AssertResetAsync(admin, kafka, name);
            await AssertStatusAsync(admin, name);
            await AssertBackupAsync(broker, address, name);
            await AssertImportAsync(address);
        }
    }

    private static async Task FillAsync(SourceKafka kafka, string name)
    {
        await kafka.CreateTopicAsync(name);
        await kafka.ProduceAsync(name, 0, "a", "b", "c");
        await kafka.CommitAsync(name, name, 0, CommittedOffset);
    }

    private static async Task DenyInternalTopicsAsync(KafkaBroker broker, SourceKafka kafka)
    {
        await new KafkaTools(broker).AclsAsync([
            "--add",
            "--deny-principal=User:*",
            "--operation=All",
            .. InternalTopics.Select(topic => $"--topic={topic}"),
        ]);
        await Eventually.TrueAsync(
            () => Task.FromResult(kafka.Admin.GetMetadata(SourceKafka.Timeout).Topics.Count == 2),
            "the ACLs"
        );
    }

    /// <summary>A reset records the previous offsets, so that it can be undone.</summary>
    private static async Task AssertResetAsync(KafkaAdmin admin, SourceKafka kafka, string name)
    {
        var known = await admin.DescribeGroupPositionAsync(name, isShareGroup: false, default);
        var unknown = await admin.DescribeGroupPositionAsync($"{name}-new", isShareGroup: false, default);
        var offsets = new Dictionary<PartitionId, StoredOffset> { [new(name, 0)] = new(ResetOffset, null) };

        Assert.Equal(CommittedOffset, Assert.Single(known.Offsets).Value.Offset);
        Assert.Empty(unknown.Offsets);
        Assert.True(await admin.TrySetGroupOffsetsAsync(name, isShareGroup: false, offsets, default));
        var committed = await kafka.Admin.ListConsumerGroupOffsetsAsync([new(name, [new(name, 0)])]);
        Assert.Equal(ResetOffset, committed[0].Partitions[0].Offset.Value);
    }

    private static async Task AssertStatusAsync(KafkaAdmin admin, string name)
    {
        var groups = await admin.DescribeGroupsAsync(new NameSelection { Include = [name] }, default);
        var state = await new ClusterStateReader(admin, TimeProvider.System).ReadAsync(
            ClusterState.Unknown,
            null,
            [],
            default
        );

        Assert.Null(groups.Problem);
        var offsets = Assert.IsType<Observed<IReadOnlyDictionary<PartitionId, long>>.Known>(
            Assert.Single(groups.Groups).Offsets
        );
        Assert.Equal(ResetOffset, Assert.Single(offsets.Value).Value);
        Assert.Equal((null, null), (state.Layout.Error, state.Disks.Error));
        var layout = state.Layout.Value!;
        Assert.Equal((2, 0, 0), (layout.Topics, layout.Offline, layout.UnderReplicated));
    }

    private static async Task AssertBackupAsync(KafkaBroker broker, string address, string name)
    {
        var client = ClusterClientFactory.Create(new KafkaConnection { Bootstrap = address }, TimeProvider.System);
        using var source = new SourceKafka(broker.BootstrapServers, client);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(source, folder, SteppedBackup.Selecting(name));

        var checkpoint = await backup.RunRoundAsync();

        Assert.Null(backup.Fault);
        Assert.True(checkpoint.IsComplete);
        Assert.Equal(ResetOffset, Assert.Single(checkpoint.Groups.Single(group => group.Name == name).Offsets).Offset);
    }

    private static async Task AssertImportAsync(string address)
    {
        using var folder = new TempFolder("hosted-kafka");

        (await ImportCli.RunAsync("import", folder.File("kafka"), "--bootstrap-servers", address)).EnsureSuccess();

        var topics = ImportCli.ReadFiles(folder.File("kafka")).Values.SelectMany(text => text!.Split("\n---"));
        Assert.Collection(
            topics.Where(text => text.Contains("kind: KafkaTopic", StringComparison.Ordinal)).Order(),
            topic => Assert.Contains("name: invoices", topic),
            topic => Assert.Contains("name: receipts", topic)
        );
    }
}
