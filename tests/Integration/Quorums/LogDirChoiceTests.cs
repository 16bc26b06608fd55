using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.Integration.Quorums;

/// <summary>Moves replicas to a real broker with two log directories, and looks at its disk.</summary>
[Trait("Category", "Soak")]
public sealed class LogDirChoiceTests
{
    private const string ClusterId = "OrdersOrdersOrdersOrdA";
    private const string Topic = "orders.v1";
    private const int Controller = 1000;
    private const int Partitions = 4;

    [SkippableTheory]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public async Task Broker_creates_no_moved_replica_on_its_full_volume(string version)
    {
        KafkaProcesses.Require(version);
        await using var servers = new KafkaProcesses(version);
        var (full, free) = (servers.Folder.File("full"), servers.Folder.File("free"));
        using var admin = new KafkaAdmin(servers.AddressesOf(0), TimeSpan.FromSeconds(30));
        await StartAsync(servers, Controller, servers.InitialVoters(Controller));
        await StartAsync(servers, 0);
        await WaitForAsync(admin, view => view.Cluster.Brokers.Length == 1);
        await admin.CreateTopicAsync(Topic, Partitions, 1, new Dictionary<string, string>(), default);
        await StartAsync(servers, 1, logDirs: $"{full},{free}");
        var before = await WaitForAsync(admin, view =>
            view.LogDirs.GetValueOrDefault(1) is Observed<ImmutableArray<LogDirContents>>.Known
        );

        // Both directories are on one file system, so the view makes up their sizes.
        var volumes = new Observed<ImmutableArray<LogDirContents>>.Known([
            new(new LogDirView(full, 1000, 110, IsOffline: false), []),
            new(new LogDirView(free, 1000, 900, IsOffline: false), []),
        ]);
        var moves = Enumerable.Range(0, Partitions).Select(id => new PartitionMove(Topic, id, [0], [1], 100, "drain"));
        var step = await new ReplicaMover(admin, bytesPerSecond: null).TakeStepAsync(
            before with
            {
                LogDirs = before.LogDirs.SetItem(1, volumes),
            },
            new MovePlan([.. moves], []),
            cancelFor: null,
            default
        );
        await WaitForAsync(admin, view => view.Partitions.All(partition => partition.Replicas is [1]));

        Assert.Empty(Assert.IsType<MoveStep.Begin>(step).Errors);
        Assert.Empty(Directory.GetDirectories(full, $"{Topic}-*"));
        Assert.Equal(Partitions, Directory.GetDirectories(free, $"{Topic}-*").Length);
    }

    private static async Task<KafkaPlacementView> WaitForAsync(KafkaAdmin admin, Func<KafkaPlacementView, bool> isDone)
    {
        KafkaPlacementView view = null!;
        await KafkaProcesses.WaitUntilAsync(
            async () => isDone(view = await admin.DescribePlacementAsync(default)),
            "the brokers to report the expected placement"
        );
        return view;
    }

    private static async Task StartAsync(
        KafkaProcesses servers,
        int id,
        string voters = "--no-initial-controllers",
        string? logDirs = null
    )
    {
        var (role, listener) = id == Controller ? ("controller", "CONTROLLER") : ("broker", "PLAINTEXT");
        await servers.ConfigureAsync(
            id,
            $"process.roles={role}",
            $"node.id={id}",
            $"listeners={listener}://{servers.AddressesOf(id)}",
            "controller.listener.names=CONTROLLER",
            "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
            $"controller.quorum.bootstrap.servers={servers.AddressesOf(Controller)}",
            $"log.dirs={logDirs ?? servers.Folder.File($"data-{id}")}"
        );
        await servers.FormatAsync(id, ClusterId, voters);
        await servers.StartAsync(id);
    }
}
