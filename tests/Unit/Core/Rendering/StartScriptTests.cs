using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Runs the rendered start script in a real shell.</summary>
public sealed class StartScriptTests
{
    private const string FormatCall =
        "kafka-storage.sh format --ignore-formatted --cluster-id=cluster --config "
        + "/run/kafka/server.properties --no-initial-controllers";

    private const string InitialVoters = "--initial-controllers 1000@zero:9090:a,1001@one:9090:b,1002@two:9090:c";

    private const string StartCall = "kafka-server-start.sh /run/kafka/server.properties";

    [Fact]
    public async Task Node_formats_a_new_volume_and_then_starts_Kafka()
    {
        using var node = new StubContainer("orders-controllers-2", Config("orders-controllers"));

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal([FormatCall, StartCall], node.Calls);
        Assert.Contains("node.id=1002\n", node.ServerProperties);
        Assert.Contains(
            "advertised.listeners=CONTROLLER://orders-controllers-2.orders-controllers.streaming.svc:9090\n",
            node.ServerProperties
        );
    }

    [Theory]
    [InlineData("echo header; echo /dev/sdb 1048576 1048000 576 100% /data", """{"volume":"data-0","isFull":true}""")]
    [InlineData("echo header; echo /dev/sdb 1048576 48576 1000000 5% /data", "")]
    [InlineData("exit 1", "")]
    public async Task Full_volume_is_named_in_the_termination_message_and_the_node_starts(string df, string message)
    {
        using var node = new StubContainer("orders-controllers-2", Config("orders-controllers"));
        node.Write("/var/lib/kafka/data-0/lost+found");
        node.Write("/dev/termination-log");
        node.WriteProgram("df", df);

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal(message, node.Read("/dev/termination-log"));
        Assert.Equal(StartCall, node.Calls[^1]);
    }

    [Theory]
    [InlineData("orders-controllers-0", true)]
    [InlineData("orders-controllers-2", true)]
    [InlineData("orders-controllers-3", false)]
    public async Task Only_initial_voters_are_formatted_with_the_initial_controllers(string pod, bool isInitialVoter)
    {
        using var node = new StubContainer(pod, Config("orders-controllers")) { FormatArguments = InitialVoters };

        Assert.Equal(0, await node.RunAsync());

        Assert.EndsWith(
            isInitialVoter ? InitialVoters : "server.properties --no-initial-controllers",
            node.Calls[0],
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(Clusters.Uid, "server.properties --no-initial-controllers")]
    [InlineData("of-the-cluster-before", InitialVoters)]
    public async Task Initial_voter_that_lost_its_volume_formats_as_an_observer_once_this_quorum_has_formed(
        string uid,
        string arguments
    )
    {
        using var node = new StubContainer("orders-controllers-0", Config("orders-controllers"))
        {
            FormatArguments = InitialVoters,
        };
        node.Write($"/etc/kafka-config/{FormedQuorum.FileOf(uid)}");

        Assert.Equal(0, await node.RunAsync());

        Assert.EndsWith(arguments, node.Calls[0], StringComparison.Ordinal);
    }

    /// <summary>
    /// An older release does not start with the checkpoint of a newer one (for example, 3.9.2 on a volume that 4.2.1
    /// formatted). A rollback must remain possible until the upgrade is finalized.
    /// </summary>
    [Theory]
    [InlineData("--no-initial-controllers", false)]
    [InlineData("--initial-controllers 1000@zero:9090:a", true)]
    public async Task Only_initial_voters_keep_the_bootstrap_checkpoint(string arguments, bool isKept)
    {
        const string WriteCheckpoint =
            "for folder in $(sed -n 's|^log.dirs=||p' \"$5\"); do touch \"$folder/bootstrap.checkpoint\"; done";
        using var node = new StubContainer("orders-controllers-0", Config("orders-controllers", 0), WriteCheckpoint)
        {
            FormatArguments = arguments,
        };

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal(isKept, node.Exists("/var/lib/kafka/data-0/logs/bootstrap.checkpoint"));
    }

    [Theory]
    [InlineData("orders-controllers")]
    [InlineData("orders-brokers")]
    public async Task Cluster_id_that_starts_with_a_dash_is_not_a_separate_argument(string role)
    {
        const string Id = "-rdersOrdersOrdersOrdA";
        var cluster = Clusters.Orders("3.9.2");
        var record = new MigrationRecord(MigrationPhase.Completed, Step: 7, Id, Servers: 3, Controllers: 3);
        var migrated = cluster with { Layout = cluster.Layout with { Migration = record } };
        using var node = new StubContainer($"{role}-0", Clusters.Config(migrated, $"{role}-config"), "exit 0");
        node.Variables["CLUSTER_ID"] = Id;

        Assert.Equal(0, await node.RunAsync());

        Assert.Contains($" --cluster-id={Id} ", node.Calls[0], StringComparison.Ordinal);
        Assert.Equal(
            Clusters.StatefulSet(cluster, role).Spec.Template.Metadata.Annotations,
            Clusters.StatefulSet(migrated, role).Spec.Template.Metadata.Annotations
        );
    }

    [Fact]
    public async Task Node_does_not_format_an_existing_volume()
    {
        using var node = new StubContainer("orders-brokers-0", Config("orders-brokers"));

        Assert.Equal(0, await node.RunAsync());
        Assert.Equal(0, await node.RunAsync());

        Assert.Equal([FormatCall, StartCall, StartCall], node.Calls);
    }

    [Fact]
    public async Task Node_formats_a_volume_that_was_added()
    {
        using var node = new StubContainer("orders-brokers-0", Config("orders-brokers", 0, 1));
        node.Write("/var/lib/kafka/data-0/logs/meta.properties");

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal([FormatCall, StartCall], node.Calls);
        Assert.True(node.Exists("/var/lib/kafka/data-1/logs/meta.properties"));
    }

    [Fact]
    public async Task Node_waits_for_its_rack_and_advertised_address()
    {
        using var node = new StubContainer("orders-brokers-0", Config(Clusters.External()))
        {
            RequiredFacts = "rack advertised",
        };
        node.Write("/etc/kafka-facts/rack", "zone-1");
        using var shell = node.Start();
        await Task.Delay(TimeSpan.FromMilliseconds(300));
        Assert.False(shell.HasExited);

        node.Write("/etc/kafka-facts/advertised", "NODE://203.0.113.7:31094");
        await shell.WaitForExitAsync();

        Assert.Contains("broker.rack=zone-1\n", node.ServerProperties);
        Assert.Contains(",NODE://203.0.113.7:31094\n", node.ServerProperties);
    }

    [Fact]
    public async Task Node_falls_back_to_its_last_known_rack()
    {
        using var node = new StubContainer("orders-brokers-0", Config(Clusters.External())) { RequiredFacts = "rack" };
        node.Write("/etc/kafka-facts/rack", "zone-1");
        await node.RunAsync();
        node.Write("/etc/kafka-facts/rack");

        Assert.Equal(0, await node.RunAsync());

        Assert.Contains("broker.rack=zone-1\n", node.ServerProperties);
    }

    [Fact]
    public async Task Node_that_moved_to_another_host_waits_for_its_new_address()
    {
        using var node = new StubContainer("orders-brokers-0", Config(Clusters.External()))
        {
            RequiredFacts = "advertised",
        };
        node.Write("/etc/kafka-facts/advertised", "NODE://10.0.0.1:31094");
        await node.RunAsync();
        node.Write("/etc/kafka-facts/advertised");
        node.HostIp = "10.0.0.2";

        using var shell = node.Start();
        await Task.Delay(TimeSpan.FromSeconds(12));
        Assert.False(shell.HasExited);
        node.Write("/etc/kafka-facts/advertised", "NODE://10.0.0.2:31094");
        await shell.WaitForExitAsync();

        Assert.Contains(",NODE://10.0.0.2:31094\n", node.ServerProperties);
    }

    [Fact]
    public async Task Node_starts_with_its_heap_and_logging_options_and_without_GC_logs()
    {
        using var node = new StubContainer("orders-brokers-0", Config("orders-brokers"));

        await node.RunAsync();

        Assert.Equal(
            "-Xms256m -Xmx256m|-Dlog4j2.configurationFile=x|-name "
                + "kafkaServer|-Djava.security.properties=/etc/kafka-config/java.security",
            node.ServerOptions
        );
    }

    [Fact]
    public async Task Node_uses_the_class_data_sharing_archives_of_its_image()
    {
        using var node = new StubContainer(
            "orders-brokers-0",
            Config("orders-brokers"),
            formatCommands: "case $KAFKA_JVM_PERFORMANCE_OPTS in *SharedArchiveFile=*/opt/kafka/storage.jsa) ;; "
                + "*) exit 3 ;; esac"
        );
        node.Write("/opt/kafka/storage.jsa");
        node.Write("/opt/kafka/kafka.jsa");

        Assert.Equal(0, await node.RunAsync());

        Assert.EndsWith(
            "/java.security -XX:SharedArchiveFile=/opt/kafka/kafka.jsa",
            node.ServerOptions,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Node_does_not_start_Kafka_if_formatting_fails()
    {
        using var node = new StubContainer("orders-brokers-0", Config("orders-brokers"), formatCommands: "exit 3");

        Assert.Equal(3, await node.RunAsync());

        Assert.Equal([FormatCall], node.Calls);
    }

    [Fact]
    public async Task Node_does_not_start_Kafka_if_it_is_terminated_while_formatting()
    {
        using var node = new StubContainer(
            "orders-brokers-0",
            Config("orders-brokers"),
            formatCommands: "kill -TERM $PPID"
        );
        using var shell = node.Start();

        await shell.WaitForExitAsync();

        Assert.Equal(143, shell.ExitCode);
        Assert.Equal([FormatCall], node.Calls);
    }

    private static IDictionary<string, string> Config(KafkaCluster cluster) =>
        Clusters.Config(cluster, "orders-brokers-config");

    private static IDictionary<string, string> Config(string role, params int[] volumes) =>
        Clusters.Config(Clusters.Orders("4.3.1", volumes), $"{role}-config");
}
