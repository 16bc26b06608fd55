using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Runs the start script of new nodes against a stub of Kafka's quorum tool.</summary>
public sealed class QuorumScriptTests
{
    private const string Format = "kafka-storage.sh";

    private const string Tool = "kafka-metadata-quorum.sh";

    private const string Server = "kafka-server-start.sh";

    private const string InitialVoters = "--initial-controllers 1000@zero:9090:a,1001@one:9090:b,1002@two:9090:c";

    [Theory]
    [InlineData("exit 1")]
    [InlineData("echo 'HighWatermark:          -1'")]
    public async Task New_broker_starts_only_after_the_quorum_has_committed(string beforeCommit)
    {
        using var node = CreateNode("orders-brokers", 0, Clusters.Orders());
        var attempted = node.HostPath("/run/kafka/attempted");
        node.WriteProgram(
            Tool,
            $"if [ -e {attempted} ]; then echo 'HighWatermark:          69'; else touch {attempted}; {beforeCommit}; fi"
        );

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal([Format, Tool, Tool, Server], ProgramsOf(node));
        Assert.Contains(
            "--bootstrap-controller orders-controllers-0.orders-controllers.streaming.svc:9090,orders-controllers-1.",
            node.Calls[1],
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(2, false, false)]
    [InlineData(3, false, true)]
    [InlineData(3, true, false)]
    [InlineData(0, true, false)]
    public async Task Only_further_controllers_of_a_new_quorum_wait(int ordinal, bool hasFormed, bool waits)
    {
        using var node = CreateNode("orders-controllers", ordinal, Clusters.Orders(), InitialVoters);
        if (hasFormed)
            node.Write($"/etc/kafka-config/{FormedQuorum.FileOf(Clusters.Uid)}", "All controllers have voted.");

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal(waits, ProgramsOf(node).Contains(Tool));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("records", false)]
    public async Task Restarted_broker_waits_only_if_it_has_fetched_nothing(string metadataLog, bool waits)
    {
        using var node = CreateNode("orders-brokers", 0, Clusters.Orders());
        node.Write("/var/lib/kafka/data-0/logs/meta.properties");
        node.Write("/var/lib/kafka/data-0/logs/__cluster_metadata-0/00000000000000000000.log", metadataLog);

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal(waits ? [Tool, Server] : [Server], ProgramsOf(node));
    }

    [Theory]
    [InlineData(1000, 1002, -1)]
    [InlineData(1000, 1000, 1000)]
    [InlineData(1002, 1002, 1002)]
    [InlineData(-1, 1002, 1002)]
    public async Task Node_discards_only_its_own_vote_in_an_election_that_it_has_lost(int leader, int vote, int kept)
    {
        const string File = "/var/lib/kafka/data-0/logs/__cluster_metadata-0/quorum-state";
        string State(int voted) =>
            $$"""{"leaderId":{{leader}},"leaderEpoch":13,"votedId":{{voted}},"votedDirectoryId":"HwWS","data_version":1}""";
        using var node = CreateNode("orders-controllers", 2, Clusters.Orders());
        node.Write("/var/lib/kafka/data-0/logs/meta.properties");
        node.Write("/var/lib/kafka/data-0/logs/__cluster_metadata-0/00000000000000000000.log", "records");
        node.Write(File, State(vote));

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal(State(kept), node.Read(File));
    }

    [Fact]
    public async Task Tool_connects_with_the_certificate_of_the_node()
    {
        var cluster = Clusters.Orders();
        using var node = CreateNode(
            "orders-brokers",
            1,
            cluster with
            {
                Spec = cluster.Spec with { InternalTls = true },
            }
        );

        Assert.Equal(0, await node.RunAsync());

        var properties = node.Read("/run/kafka/quorum.properties").Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(
            [
                "ssl.keystore.location",
                "ssl.keystore.type",
                "ssl.truststore.location",
                "ssl.truststore.type",
                "security.protocol",
            ],
            properties.Select(line => line.Split('=')[0])
        );
        Assert.EndsWith("/etc/kafka-certs/orders-brokers-1.pem", properties[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Broker_starts_after_five_minutes_if_the_tool_never_succeeds()
    {
        using var node = CreateNode("orders-brokers", 0, Clusters.Orders());
        node.WriteProgram(Tool, "exit 1");
        // Each attempt takes 100 seconds on this clock.
        node.WriteProgram("date", $"echo $((100 * $(grep -c ^{Tool} {node.HostPath("/calls")})))");

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal([Format, Tool, Tool, Tool, Server], ProgramsOf(node));
    }

    [Fact]
    public async Task Broker_that_is_terminated_while_it_waits_does_not_start()
    {
        using var node = CreateNode("orders-brokers", 0, Clusters.Orders());
        node.WriteProgram(Tool, "kill -TERM $PPID; exit 1");

        Assert.Equal(143, await node.RunAsync());

        Assert.Equal([Format, Tool], ProgramsOf(node));
    }

    private static StubContainer CreateNode(
        string role,
        int ordinal,
        KafkaCluster cluster,
        string formatArguments = "--no-initial-controllers"
    )
    {
        var node = new StubContainer($"{role}-{ordinal}", Clusters.Config(cluster, $"{role}-config"))
        {
            FormatArguments = formatArguments,
        };
        node.WriteProgram(Tool, "echo 'HighWatermark: 69'");
        node.WriteProgram("sleep", "");
        return node;
    }

    private static string[] ProgramsOf(StubContainer node) =>
        [
            .. node
                .Calls.Select(call => call.Split(' ')[0])
                .Where(program => program.StartsWith("kafka-", StringComparison.Ordinal)),
        ];
}
