using System.Diagnostics;
using System.Text.RegularExpressions;
using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

/// <summary>
/// Migrates a cluster under load. Its users, ACLs, quotas and offsets are created outside Git, so that no worker could
/// restore them, and Kafka's own tools read them back.
/// </summary>
[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class KRaftMigrationTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Old = "3.9.2";
    private const string New = "4.3.1";

    private const string ScramListener =
        "    - {name: scram, port: 9093, tls: false, authentication: {type: scram-sha-512} }\n";

    private readonly Stopwatch _clock = Stopwatch.StartNew();

    [SkippableFact]
    public Task Revert_in_dual_write_mode_returns_to_ZooKeeper_with_a_new_topic() =>
        RunAsync(
            async (express, admin) =>
            {
                await PushAsync(express, "controllers", Old);
                await WaitForPhaseAsync("DualWrite");
                await admin.CreateTopicsAsync([
                    new TopicSpecification
                    {
                        Name = "meanwhile",
                        NumPartitions = 3,
                        ReplicationFactor = 3,
                    },
                ]);
                await BulkRecords.WriteAsync(express.Client, "meanwhile", 3, 30);
                await PushAsync(express, "zookeeper", Old);
                await WaitForPhaseAsync("RevertingBrokers");
                await WaitForPhaseAsync(null);

                Assert.Contains("meanwhile", await RunZooKeeperShellAsync(express, "ls", "/express/brokers/topics"));
                Assert.Contains(
                    "\"kraftControllerEpoch\":-1",
                    await RunZooKeeperShellAsync(express, "get", "/express/controller")
                );
                await BulkRecords.AssertAllPresentAsync(express.Client, "meanwhile", 3, 30);
            }
        );

    [SkippableFact]
    public Task Migration_survives_a_killed_worker_in_each_phase_and_is_upgraded_to_Kafka_4() =>
        RunAsync(
            async (express, _) =>
            {
                await PushAsync(express, "controllers", Old);
                foreach (
                    var phase in (string[])["StartingControllers", "CopyingMetadata", "MigratingBrokers", "DualWrite"]
                )
                    await KillWorkerInAsync(phase);
                await platform.Cluster.Kubectl.GetAsync(
                    default,
                    "annotate",
                    "-n",
                    "express",
                    ExpressCluster.Resource,
                    "gitopskafka.io/approve=finalize=kraft until 2099-01-01"
                );
                await KillWorkerInAsync("Finalizing");
                await WaitForPhaseAsync(null);
                await PushAsync(express, "controllers", New);
                await express.WaitForMetadataVersionAsync("4.3-IV0");
                Log("the upgrade is finalized");

                Assert.Equal([1000, 1001, 1002], (await express.GetVotersAsync()).Keys);
            }
        );

    private static Task PushAsync(ExpressCluster express, string quorum, string version)
    {
        express.Edit = manifests => Edit(manifests, quorum);
        return express.PushAsync(version);
    }

    private static string Edit(string manifests, string quorum) =>
        manifests.Replace("  controllers:", $"  {quorum}:").Replace("  listeners:\n", $"  listeners:\n{ScramListener}");

    private static async Task CreateStateAsync(ExpressCluster express, IAdminClient admin)
    {
        await RunToolAsync(
            express,
            "kafka-configs.sh",
            "--alter",
            "--user",
            "anna",
            "--add-config",
            "SCRAM-SHA-512=[password=secret]"
        );
        await RunToolAsync(
            express,
            "kafka-configs.sh",
            "--alter",
            "--user",
            "anna",
            "--add-config",
            "producer_byte_rate=500000"
        );
        await RunToolAsync(
            express,
            "kafka-configs.sh",
            "--alter",
            "--user-defaults",
            "--add-config",
            "consumer_byte_rate=90000000"
        );
        await RunToolAsync(
            express,
            "kafka-acls.sh",
            "--add",
            "--allow-principal",
            "User:anna",
            "--operation",
            "Describe",
            "--topic",
            "parcels"
        );
        await admin.AlterConsumerGroupOffsetsAsync([new("archive", [new TopicPartitionOffset("parcels", 0, 1)])]);
    }

    /// <summary>
    /// Anna's list of topics shows that her password works, and that her ACL is the only one that she has.
    /// </summary>
    private static async Task<string[]> DescribeStateAsync(ExpressCluster express)
    {
        const string Client = """
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="anna" password="secret";
            """;
        await express.Pods.WriteFileAsync("express-brokers-0", "/tmp/anna.properties", Client);
        string[] asAnna =
        [
            "--bootstrap-server",
            "express-bootstrap.express.svc:9093",
            "--command-config",
            "/tmp/anna.properties",
            "--list",
        ];
        Assert.Equal(
            "parcels",
            (await express.Pods.RunKafkaToolAsync("express-brokers-0", null, "kafka-topics.sh", asAnna)).Trim()
        );

        var users = await RunToolAsync(express, "kafka-configs.sh", "--describe", "--entity-type", "users");
        // An idle client can still send this request to the coordinator from before the restarts.
        using var admin = Connect(express);
        var offsets = await admin.ListConsumerGroupOffsetsAsync([new("archive", [new TopicPartition("parcels", 0)])]);
        string[] state =
        [
            (await admin.DescribeClusterAsync()).ClusterId,
            $"offset {offsets[0].Partitions[0].Offset}",
            .. Regex.Matches(users, @"\w+_byte_rate=[0-9.E]+").Select(match => match.Value).Order(),
        ];
        Assert.Equal(4, state.Length);
        return state;
    }

    private static IAdminClient Connect(ExpressCluster express) =>
        new AdminClientBuilder(express.Client).SetLogHandler((_, _) => { }).Build();

    private static Task<string> RunToolAsync(ExpressCluster express, string tool, params string[] arguments) =>
        express.Pods.RunAdminToolAsync("express-brokers-0", tool, arguments);

    private static Task<string> RunZooKeeperShellAsync(ExpressCluster express, params string[] command) =>
        express.Pods.RunKafkaToolAsync(
            "express-zookeeper-0",
            null,
            "kafka-run-class.sh",
            ["org.apache.zookeeper.ZooKeeperMain", "-server", "localhost:2181", .. command]
        );

    private async Task RunAsync(Func<ExpressCluster, IAdminClient, Task> scenario)
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform)
        {
            IsProduction = true,
            Edit = manifests => Edit(manifests, "zookeeper"),
        };
        await platform.RunWithDiagnosticsAsync(output, async () =>
        {
            await express.StartAsync(Old, New);
            using var admin = Connect(express);
            await CreateStateAsync(express, admin);
            var before = await DescribeStateAsync(express);

            await scenario(express, admin);

            Assert.Equal(before, await DescribeStateAsync(express));
            var report = await express.Load.StopAsync();
            output.WriteLine($"{report}");
            report.AssertRecordsIntact();
            await express.Load.AssertStillStoredAsync(new Kcat(express.Client, "parcels"));
        });
    }

    private async Task KillWorkerInAsync(string phase)
    {
        await WaitForPhaseAsync(phase);
        await platform.Worker.KillAndRestartAsync();
    }

    /// <param name="phase">Null to wait until the cluster is ready and no migration is in progress.</param>
    private async Task WaitForPhaseAsync(string? phase)
    {
        await Eventually.TrueAsync(
            async () =>
            {
                var status = (
                    await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace)
                )!.Value.GetProperty("status");
                return phase
                    == (
                        status.TryGetProperty("migration", out var migration)
                            ? migration.GetProperty("phase").GetString()
                            : null
                    );
            },
            $"the phase {phase}",
            TimeSpan.FromMinutes(10)
        );
        if (phase is null)
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "True",
                TimeSpan.FromMinutes(10),
                ExpressCluster.Namespace
            );
        Log(phase ?? "the cluster is ready");
    }

    private void Log(string state) => output.WriteLine($"{_clock.Elapsed:mm\\:ss} {state}");
}
