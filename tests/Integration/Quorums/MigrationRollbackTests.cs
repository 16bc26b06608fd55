using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.ZooKeeper;

namespace GitOpsKafka.Tests.Integration.Quorums;

/// <summary>Hands a real cluster back to ZooKeeper, with the restarts that the worker performs.</summary>
[Trait("Category", "Soak")]
public sealed class MigrationRollbackTests(ITestOutputHelper output)
{
    /// <summary>One of 64 IDs that Kafka generates in ZooKeeper starts with a dash.</summary>
    private const string ClusterId = "-rdersOrdersOrdersOrdA";

    private const string Topic = "orders.v1";
    private const int Partitions = 6;
    private const int ZooKeeper = 99;

    private static readonly int[] Brokers = [0, 1];
    private static readonly int[] Controllers = [1000, 1001, 1002];

    [SkippableFact]
    public async Task Partitions_fail_over_after_the_rollback_of_a_migration_with_late_controllers()
    {
        KafkaProcesses.Require(ZooKeeperBrokers.Version);
        await using var servers = new KafkaProcesses(ZooKeeperBrokers.Version);
        using var admin = new KafkaAdmin(servers.AddressesOf(Brokers), TimeSpan.FromSeconds(30));
        var address = new ZooKeeperAddress([servers.ViewOf(ZooKeeper)], "/orders");
        await StartZooKeeperAsync(servers);
        await StartControllersAsync(servers, delay: TimeSpan.FromSeconds(30));
        foreach (var broker in Brokers)
            await ConfigureBrokerAsync(servers, broker, MigrationSettings(servers));
        await servers.StartAsync(Brokers);
        await KafkaProcesses.WaitUntilAsync(
            async () => (await admin.DescribeZooKeeperAsync(address, default)).MigratedOffset is not null,
            "the controllers to copy the metadata"
        );
        await CreateTopicAsync(servers, admin);
        await AssertKRaftEpochIsAheadAsync(servers);

        await servers.KillAsync(Controllers);
        await admin.ReleaseZooKeeperAsync(address, default);
        await admin.ReleaseZooKeeperAsync(address, default);

        // The first round takes the brokers out of migration mode.
        foreach (var broker in Brokers.Concat(Brokers))
        {
            await servers.StopAsync(broker);
            Assert.Equal(Partitions, await CountWritablePartitionsAsync(servers));
            await ConfigureBrokerAsync(servers, broker);
            await servers.StartAsync(broker);
            await WaitForReplicasAsync(admin);
        }
    }

    [SkippableFact]
    public async Task Controller_that_lost_its_volume_votes_again_before_any_broker_has_migrated()
    {
        KafkaProcesses.Require(ZooKeeperBrokers.Version);
        await using var servers = new KafkaProcesses(ZooKeeperBrokers.Version);
        using var admin = new KafkaAdmin(servers.AddressesOf(Brokers), TimeSpan.FromSeconds(30));
        var quorum = new QuorumAddress(ClusterId, "CONTROLLER", HasTls: false, [.. Controllers.Select(servers.ViewOf)]);
        var (lost, stopped) = (Controllers[2], Controllers[0]);
        await StartZooKeeperAsync(servers);
        await StartControllersAsync(servers, delay: TimeSpan.Zero);
        await servers.KillAsync(lost);
        Directory.Delete(servers.Folder.File($"data-{lost}"), recursive: true);
        await servers.FormatAsync(lost, ClusterId);
        await servers.StartAsync(lost);
        QuorumView view = null!;
        await KafkaProcesses.WaitUntilAsync(
            async () =>
                (view = await admin.DescribeControllersAsync(quorum.Controllers, default)).Observers.Any(node =>
                    node.Id == lost && node.Lag == 0
                ),
            "the empty controller to catch up"
        );

        await admin.RemoveVoterAsync(
            quorum.ClusterId,
            lost,
            view.Voters.Single(voter => voter.Id == lost).Directory!,
            quorum,
            default
        );
        var endpoint = new VoterEndpoint("CONTROLLER", LoopbackPort.Host, servers.PortOf(lost).Number);
        await admin.AddVoterAsync(
            quorum.ClusterId,
            new NewVoter(lost, view.Observers.Single().Directory!, [endpoint]),
            quorum,
            default
        );

        // The remaining two controllers commit a record only if both vote.
        await servers.KillAsync(stopped);
        long? first = null;
        await KafkaProcesses.WaitUntilAsync(
            async () =>
            {
                var committed = (await admin.DescribeControllersAsync(quorum.Controllers, default)).HighWatermark;
                first ??= committed;
                return committed > first + 2;
            },
            "the quorum to commit without the first controller"
        );
    }

    private static async Task StartZooKeeperAsync(KafkaProcesses servers)
    {
        await servers.ConfigureAsync(
            ZooKeeper,
            $"dataDir={servers.Folder.CreateFolder("zookeeper")}",
            $"clientPortAddress={LoopbackPort.Host}",
            $"clientPort={servers.PortOf(ZooKeeper)}",
            "admin.enableServer=false"
        );
        servers.Launch(ZooKeeper, "org.apache.zookeeper.server.ZooKeeperServerMain");
        await servers.StartAsync(ZooKeeper);
        const string Commands = $$"""
            create /orders
            create /orders/cluster
            create /orders/cluster/id {"version":"1","id":"{{ClusterId}}"}
            quit

            """;
        string[] shell = ["org.apache.zookeeper.ZooKeeperMain", "-server", servers.AddressesOf(ZooKeeper)];
        (await servers.Kafka.RunToolAsync("kafka-run-class.sh", Commands, default, shell)).EnsureSuccess();
    }

    /// <summary>A controller that is alone raises the epoch with each election that it loses.</summary>
    private static async Task StartControllersAsync(KafkaProcesses servers, TimeSpan delay)
    {
        foreach (var id in Controllers)
        {
            string[] own =
            [
                "process.roles=controller",
                $"node.id={id}",
                $"listeners=CONTROLLER://{servers.AddressesOf(id)}",
            ];
            await servers.ConfigureAsync(id, [.. own, .. CommonSettings(servers), .. MigrationSettings(servers)]);
            await servers.FormatAsync(id, ClusterId, servers.InitialVoters(Controllers));
            await servers.StartAsync(id);
            if (id == Controllers[0])
                await Task.Delay(delay);
        }
    }

    private static Task ConfigureBrokerAsync(KafkaProcesses servers, int id, params string[] settings) =>
        servers.ConfigureAsync(
            id,
            [
                $"broker.id={id}",
                $"listeners=REPLICATION://{servers.AddressesOf(id)}",
                .. CommonSettings(servers),
                .. settings,
            ]
        );

    private static string[] CommonSettings(KafkaProcesses servers) =>
        [
            $"zookeeper.connect={servers.AddressesOf(ZooKeeper)}/orders",
            "inter.broker.listener.name=REPLICATION",
            "listener.security.protocol.map=REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "auto.create.topics.enable=false",
        ];

    private static string[] MigrationSettings(KafkaProcesses servers) =>
        [
            "zookeeper.metadata.migration.enable=true",
            "controller.listener.names=CONTROLLER",
            $"controller.quorum.bootstrap.servers={servers.AddressesOf(Controllers)}",
        ];

    private static async Task CreateTopicAsync(KafkaProcesses servers, KafkaAdmin admin)
    {
        string[] arguments = ["--bootstrap-server", servers.AddressesOf(Brokers), "--create", "--if-not-exists"];
        string[] topic = [$"--topic={Topic}", $"--partitions={Partitions}", "--replication-factor=2"];
        await KafkaProcesses.WaitUntilAsync(
            async () =>
                (await servers.Kafka.RunToolAsync("kafka-topics.sh", null, default, [.. arguments, .. topic])).ExitCode
                == 0,
            "the topic to be created"
        );
        await WaitForReplicasAsync(admin);
    }

    private static Task WaitForReplicasAsync(KafkaAdmin admin) =>
        KafkaProcesses.WaitUntilAsync(
            async () =>
                (await admin.DescribeHealthAsync(hasQuorum: false, default)).Partitions.Count(health =>
                    health.Partition.InSyncReplicas.Length == Brokers.Length
                ) == Partitions,
            "all replicas to be in sync"
        );

    /// <summary>Each later election in ZooKeeper adds one, so a small lead would prove nothing.</summary>
    private async Task AssertKRaftEpochIsAheadAsync(KafkaProcesses servers)
    {
        using var session = await ZooKeeperSession.OpenAsync(servers.ViewOf(ZooKeeper), null, default);
        var state = await session.ReadAsync($"/orders/brokers/topics/{Topic}/partitions/0/state", default);
        var kraft = JsonNode.Parse(state!)!["controller_epoch"]!.GetValue<int>();
        var own = int.Parse(
            (await session.ReadAsync("/orders/controller_epoch", default))!,
            CultureInfo.InvariantCulture
        );
        output.WriteLine($"The partitions have epoch {kraft}, and ZooKeeper has epoch {own}.");
        Assert.InRange(kraft - own, 5, int.MaxValue);
    }

    private static async Task<int> CountWritablePartitionsAsync(KafkaProcesses servers)
    {
        var config = new ProducerConfig
        {
            BootstrapServers = servers.AddressesOf(Brokers),
            Acks = Acks.All,
            MessageTimeoutMs = 60_000,
        };
        using var producer = new ProducerBuilder<Null, string>(config).SetLogHandler((_, _) => { }).Build();
        var failures = await Task.WhenAll(
            from partition in Enumerable.Range(0, Partitions)
            select Record.ExceptionAsync(() =>
                producer.ProduceAsync(
                    new TopicPartition(Topic, partition),
                    new Message<Null, string> { Value = "order" }
                )
            )
        );
        return failures.Count(failure => failure is null);
    }
}
