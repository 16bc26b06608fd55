using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class RebalancePlanCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();
    private long _writtenBytes;

    public RebalancePlanCommandTests() => _harness.Kubernetes.Add(new World().Has(World.Cluster()));

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Balanced_cluster_has_nothing_to_move()
    {
        SetPlacement([0, 1, 2], [0, 1], [1, 2], [2, 0]);

        var result = await PlanAsync();

        Assert.Equal(
            (0, "measuring partition write rates for 10s\nno replicas need to move\n"),
            (result.Code, result.Error)
        );
        Assert.Equal("BROKER   RACK     REPLICAS   LEADERS   SIZE", result.Output.Split('\n')[0]);
        Assert.Equal("0        zone-0   2          1         2 KiB", result.Output.Split('\n')[1]);
    }

    [Fact]
    public async Task Every_move_is_printed_with_its_reason()
    {
        SetPlacement([0, 1, 2], [0, 1], [1, 0], [0, 1], [1, 0]);

        var result = await PlanAsync("--fill", "2");

        Assert.Equal(1, result.Code);
        Assert.Contains("2        zone-2   0 → 2", result.Output, StringComparison.Ordinal);
        Assert.Contains("→", result.Output.Split("\n\n")[1], StringComparison.Ordinal);
        Assert.Contains(
            "broker 2 holds 0 of 8 replicas, but its share is 2.7",
            result.Output,
            StringComparison.Ordinal
        );
        Assert.StartsWith("2 replicas to copy, 2 KiB", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Leaders_are_balanced_by_the_measured_write_rate()
    {
        SetPlacement([0, 1], [0, 1], [1, 0], [0, 1], [1, 0]);

        var result = await PlanAsync(() =>
        {
            _writtenBytes = 20 << 20;
            SetPlacement([0, 1], [0, 1], [1, 0], [0, 1], [1, 0]);
        });

        Assert.Equal(1, result.Code);
        Assert.Contains("broker 0 serves 4 MiB/s, but its share is 2 MiB/s", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Impossible_drain_moves_nothing_and_names_the_blocking_topic()
    {
        SetPlacement([0, 1, 2], [0, 1, 2]);

        var result = await PlanAsync("--drain", "2");

        Assert.Equal(2, result.Code);
        Assert.Contains(
            "warning: the rebalance is blocked by topic orders.v1: "
                + "replication factor 3 exceeds the 2 brokers that remain",
            result.Error,
            StringComparison.Ordinal
        );
        Assert.EndsWith("no replicas can move: blocked by 1 topic\n", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_as_json_contains_loads_moves_and_sizes()
    {
        SetPlacement([0, 1, 2], [0, 1], [1, 0]);

        using var document = JsonDocument.Parse((await PlanAsync("--drain", "0,1", "-o", "json")).Output);
        using var drained = JsonDocument.Parse((await PlanAsync("--drain", "0", "-o", "json")).Output);

        Assert.Equal("orders.v1", document.RootElement.GetProperty("blocked")[0].GetProperty("topic").GetString());
        Assert.Equal(2, drained.RootElement.GetProperty("moves").GetArrayLength());
        Assert.Equal(2048, drained.RootElement.GetProperty("bytes").GetInt64());
        Assert.Equal(
            0,
            drained.RootElement.GetProperty("brokers")[0].GetProperty("after").GetProperty("replicas").GetInt32()
        );
    }

    [Theory]
    [InlineData("error: broker 7 not found; the live brokers are 0, 1\n", "--drain", "7")]
    [InlineData("error: broker 1 cannot be both drained and filled\n", "--drain", "1", "--fill", "1")]
    public async Task Unknown_or_conflicting_brokers_are_rejected(string error, params string[] options)
    {
        SetPlacement([0, 1], [0, 1]);

        Assert.Equal(new CliResult(2, "", error), await PlanAsync(options));
    }

    [Fact]
    public async Task Unknown_disk_usage_causes_a_warning()
    {
        SetPlacement([0, 1], [0, 1]);
        var view = _harness.Kafka.Placements[World.OrdersCluster];
        _harness.Kafka.Placements[World.OrdersCluster] = view with
        {
            LogDirs = view.LogDirs.SetItem(
                1,
                new Observed<ImmutableArray<LogDirContents>>.Unknown("no answer within 5 s")
            ),
        };

        Assert.Contains(
            "warning: broker 1 did not report its log directories, so they are treated as empty: no answer within 5 s",
            (await PlanAsync()).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Missing_or_unreachable_cluster_is_an_error()
    {
        Assert.Contains("Kafka: no broker answered", (await PlanAsync()).Error, StringComparison.Ordinal);
        Assert.Equal(
            "error: KafkaCluster/streaming/nobody does not exist\n",
            (await _harness.RunAsync("rebalance", "plan", "nobody", "-n", "streaming")).Error
        );
    }

    private Task<CliResult> PlanAsync(params string[] options) => PlanAsync(() => { }, options);

    /// <summary>Runs the command and advances the clock past the measurement period.</summary>
    /// <param name="whileMeasuring">Runs while the command measures write rates, if it does.</param>
    private Task<CliResult> PlanAsync(Action whileMeasuring, params string[] options)
    {
        // All fakes respond synchronously, so when this call returns, the command is either waiting or done.
        var running = _harness.RunAsync(["rebalance", "plan", "orders", "-n", "streaming", .. options]);
        whileMeasuring();
        _harness.Time.Advance(WriteRates.MinSampleInterval);
        return running;
    }

    /// <summary>
    /// Places topic orders.v1 on brokers that each have their own rack. Each replica has 1 KiB, and the even-numbered
    /// partitions also have the bytes that the test has written.
    /// </summary>
    private void SetPlacement(int[] brokers, params int[][] replicas)
    {
        var placements = replicas
            .Select((ids, number) => new PartitionPlacement(new PartitionId("orders.v1", number), [.. ids]))
            .ToImmutableArray();
        LogDirContents Directory(int broker) =>
            new(
                new LogDirView("/data", 1 << 30, 1 << 29, IsOffline: false),
                [
                    .. placements
                        .Where(entry => entry.Replicas.Contains(broker))
                        .Select(entry => new ReplicaSize(
                            entry.Partition,
                            1024 + (entry.Partition.Number % 2 == 0 ? _writtenBytes : 0),
                            0,
                            IsFuture: false
                        )),
                ]
            );
        _harness.Kafka.Placements[World.OrdersCluster] = new KafkaPlacementView(
            new KafkaView("id", 0, [.. brokers.Select(id => new BrokerView(id, "host", 9092, $"zone-{id}"))]),
            placements,
            [],
            brokers.ToImmutableSortedDictionary(
                id => id,
                id =>
                    (Observed<ImmutableArray<LogDirContents>>)
                        new Observed<ImmutableArray<LogDirContents>>.Known([Directory(id)])
            )
        );
    }
}
