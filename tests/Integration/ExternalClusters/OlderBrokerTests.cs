using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Tests.Integration.Import;
using GitOpsKafka.Tests.Integration.Users;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Manages a real broker through a proxy that offers only the API versions of an older server.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class OlderBrokerTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Monitoring =
        "monitoring: {canary: {enabled: true, timeout: 30s}, objectives: {availability: 50}}";

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);

    [SkippableTheory]
    [InlineData(OfferedVersions.Kafka, "older-kafka")]
    [InlineData(OfferedVersions.Redpanda, "older-redpanda")]
    public Task Import_topics_users_lag_and_the_canary_work(string server, string @namespace) =>
        RunOnPlatformAsync(async () =>
        {
            var skipReason = TestDependencies.Current.KafkaVersionSkipReason("3.9.2");
            Skip.If(skipReason is not null, skipReason);
            await using var broker = await KafkaBroker.StartNewAsync(
                default,
                TestDependencies.Current.Kafka("3.9.2"),
                AclTestBroker.AuthorizerConfig
            );
            using var kafka = new SourceKafka(broker.BootstrapServers);
            var tools = new KafkaTools(broker);
            await kafka.CreateTopicAsync("invoices");
            await kafka.ProduceAsync("invoices", 0, "first", "second", "third");
            await kafka.CommitAsync("billing", "invoices", 0, 1);
            await kafka.CommitAsync("shipping", "invoices", 0, 2);
            var versions = new OfferedVersions(server);
            await using var proxy = RewritingProxy.WithVersions(broker.BootstrapServers, versions);
            await using var team = await CreateAsync(Platform, @namespace);

            await team.ApplyAsync(
                team.Cluster(new KafkaConnectionSpec { BootstrapServers = proxy.Address }, Monitoring)
            );
            await team.WaitForReadyAsync(LegacyCluster);
            await team.ApplyAsync(
                team.Topic("invoices", "partitions: 2, config: {retention.ms: 7200000}")
                    + team.Topic("receipts")
                    + team.User("export", $"principal: 'User:CN=export', {Acl("invoices", "Read")}")
                    + team.User("billing", "authentication: {type: scram-sha-512}")
            );

            await team.WaitForReadyAsync("KafkaTopic/invoices", "KafkaTopic/receipts", "KafkaUser/export");
            var topics = await tools.TopicsAsync("--describe");
            Assert.Matches("Topic: invoices.*PartitionCount: 2.*retention.ms=7200000", topics);
            Assert.Contains("Topic: receipts", topics);
            Assert.Contains("principal=User:CN=export, host=*, operation=READ", await tools.AclsAsync("--list"));
            if (server == OfferedVersions.Kafka)
            {
                await team.WaitForReadyAsync("KafkaUser/billing");
                Assert.Contains("SCRAM-SHA-512", await tools.ConfigsAsync("--describe", "--user", "billing"));
            }
            else
            {
                var refusal = await team.WaitForAsync("KafkaUser/billing", "Blocked", "RefusedByKafka");
                Assert.Contains("does not support the request DescribeUserScramCredentials", refusal);
            }

            await AssertImportWorksAsync(proxy.Address);
            await AssertBackupAndRestoreNameWhatIsMissingAsync(proxy.Address, broker.BootstrapServers);
            await AssertConsoleReadsAclsAndDisksAsync(proxy.Address);
            await Eventually.TrueAsync(
                async () => await ReadLagsAsync(@namespace) is ["1", "2"],
                "the lag of both groups",
                Deadline
            );
            await team.WaitForAsync(LegacyCluster, "SlaHealthy", "ObjectivesMet", Deadline);
            Assert.NotEmpty(kafka.Consume(CanaryTopic.Name));
            Assert.Empty(versions.Violations);
        });

    private static async Task AssertImportWorksAsync(string address)
    {
        using var folder = new TempFolder("older-broker");
        (await ImportCli.RunAsync("import", folder.File("kafka"), "--bootstrap-servers", address)).EnsureSuccess();
        var manifests = string.Concat(ImportCli.ReadFiles(folder.File("kafka")).Values);
        Assert.Contains("7200000", manifests);
        Assert.Contains("CN=export", manifests);
    }

    private static async Task AssertBackupAndRestoreNameWhatIsMissingAsync(string olderBroker, string broker)
    {
        using var folder = new TempFolder("older-broker");
        var store = folder.CreateFolder("backup");

        var backup = await ImportCli.RunAsync("backup", "create", "--bootstrap-servers", olderBroker, "--to", store);
        (await ImportCli.RunAsync("backup", "create", "--bootstrap-servers", broker, "--to", store)).EnsureSuccess();
        var restore = await ImportCli.RunAsync(
            "backup",
            "restore",
            "--bootstrap-servers",
            olderBroker,
            "--from",
            store
        );

        foreach (var run in new[] { backup, restore })
        {
            Assert.Equal(2, run.ExitCode);
            Assert.Contains("of Metadata, but GitOpsKafka requires version 12. Upgrade the brokers.", run.Error);
        }
    }

    private static async Task AssertConsoleReadsAclsAndDisksAsync(string address)
    {
        using var admin = new KafkaAdmin(address, Deadline);
        var state = await new ClusterStateReader(admin, TimeProvider.System).ReadAsync(
            ClusterState.Unknown,
            null,
            [],
            default
        );
        Assert.Equal((null, null), (state.Users.Error, state.Disks.Error));
        Assert.Single(state.Users.Value!["CN=export"].Acls);
    }

    private async Task<List<string>> ReadLagsAsync(string @namespace) =>
        [
            .. (await Platform.Worker.GetAsync("metrics"))
                .Body.Split('\n')
                .Where(line => line.StartsWith("kafka_consumergroup_lag{", StringComparison.Ordinal))
                .Where(line => line.Contains($"namespace=\"{@namespace}\"", StringComparison.Ordinal))
                .Select(line => line.Split(' ')[1])
                .Order(StringComparer.Ordinal),
        ];
}
