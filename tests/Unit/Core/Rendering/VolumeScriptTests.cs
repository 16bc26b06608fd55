using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Runs the start script of a node whose volume 0 is being replaced by volume 1.</summary>
public sealed class VolumeScriptTests
{
    private const string Old = "/var/lib/kafka/data-0/logs";
    private const string New = "/var/lib/kafka/data-1/logs";

    [Fact]
    public async Task Directory_with_a_partition_is_kept_however_often_the_broker_restarts()
    {
        using var node = Node("brokers");
        node.Write($"{Old}/orders-0/partition.metadata");

        Assert.Equal(0, await node.RunAsync());
        Assert.Equal(0, await node.RunAsync());

        Assert.Contains($"log.dirs={New},{Old}\n", node.ServerProperties);
        Assert.Contains($"metadata.log.dir={New}\n", node.ServerProperties);
        Assert.Contains("directory.id=old", node.Read($"{Old}/meta.properties"));
        Assert.DoesNotContain("directory.id", node.Read($"{New}/meta.properties"));
    }

    [Fact]
    public async Task Partition_that_was_created_during_the_drain_is_moved_before_the_directory_is_dropped()
    {
        using var node = Node("brokers");
        node.Write("/var/lib/kafka/data-0/retiring");
        File.SetLastWriteTimeUtc(node.HostPath("/var/lib/kafka/data-0/retiring"), DateTime.UnixEpoch);
        node.Write($"{Old}/late.v1-0/partition.metadata", "topic_id");
        node.Write($"{Old}/orders-0.0123-delete/partition.metadata");
        node.Write($"{New}/late.v1-0.4567-future/partition.metadata");

        Assert.Equal(0, await node.RunAsync());

        Assert.Contains($"log.dirs={New}\n", node.ServerProperties);
        Assert.Equal("topic_id", node.Read($"{New}/late.v1-0/partition.metadata"));
        Assert.False(node.Exists($"{New}/late.v1-0.4567-future"));
        Assert.False(node.Exists(Old));
    }

    [Fact]
    public async Task Container_that_restarts_in_its_old_pod_uses_only_the_mounted_volume()
    {
        using var node = Node("controllers");
        Directory.Delete(node.HostPath("/var/lib/kafka/data-1"));

        Assert.Equal(0, await node.RunAsync());

        Assert.Contains($"log.dirs={Old}\n", node.ServerProperties);
        Assert.Contains($"metadata.log.dir={Old}\n", node.ServerProperties);
        Assert.False(node.Exists("/var/lib/kafka/data-1"));
    }

    [Fact]
    public async Task Voter_keeps_its_log_and_its_identity_if_the_script_is_killed_after_any_file_operation()
    {
        var operations = 0;
        for (var wasKilled = true; wasKilled; operations++)
        {
            using var node = Node("controllers");
            node.WriteProgram("sync", "");
            foreach (var program in (string[])["cp", "mv", "rm"])
                node.WriteProgram(
                    program,
                    $"/bin/{program} \"$@\" || exit\n"
                        + $"[ $(grep -vc ^sync {node.HostPath("calls")}) != {operations + 1} ] || kill -KILL $PPID"
                );

            wasKilled = await node.RunAsync() != 0;

            Assert.Equal(0, await node.RunAsync());
            Assert.Equal("records", node.Read($"{New}/__cluster_metadata-0/0.log"));
            Assert.Contains("directory.id=old", node.Read($"{New}/meta.properties"));
            Assert.Contains($"log.dirs={New}\n", node.ServerProperties);
            Assert.DoesNotContain(node.Calls, call => call.Contains("kafka-storage"));
        }

        Assert.True(operations > 10, $"The move had only {operations} operations.");
    }

    [Fact]
    public async Task Incomplete_copy_is_discarded_although_its_directory_stays()
    {
        using var node = Node("brokers");
        node.Write($"{Old}/orders-0/0.log", "records");
        node.Write($"{New}/orders-0.4567-future/0.log", "rec");

        Assert.Equal(0, await node.RunAsync());

        Assert.False(node.Exists($"{New}/orders-0.4567-future"));
        Assert.Equal("records", node.Read($"{Old}/orders-0/0.log"));
    }

    [Fact]
    public async Task Node_does_not_start_without_a_volume_that_cannot_be_read()
    {
        using var node = Node("brokers");
        Directory.Delete(node.HostPath(Old), recursive: true);
        node.WriteProgram("ls", "case $1 in */data-0) exit 2 ;; esac; exec /bin/ls \"$@\"");

        Assert.NotEqual(0, await node.RunAsync());
        Assert.DoesNotContain(node.Calls, call => call.Contains("kafka-server-start"));
    }

    [Theory]
    [InlineData(Old, "newer")]
    [InlineData(New, "records")]
    public async Task Older_of_two_metadata_logs_is_set_aside(string older, string kept)
    {
        using var node = Node("brokers");
        node.Write($"{New}/meta.properties", "node.id=1000\ndirectory.id=new\n");
        node.Write($"{New}/__cluster_metadata-0/0.log", "newer");
        Directory.SetLastWriteTimeUtc(node.HostPath($"{older}/__cluster_metadata-0"), DateTime.UnixEpoch);

        Assert.Equal(0, await node.RunAsync());

        Assert.Equal(kept, node.Read($"{New}/__cluster_metadata-0/0.log"));
        Assert.False(node.Exists($"{Old}/__cluster_metadata-0"));
    }

    private static StubContainer Node(string role)
    {
        var cluster = Clusters.Orders("4.3.1", 1);
        cluster = cluster with { Spec = cluster.Spec with { Controllers = cluster.Spec.Brokers } };
        var node = new StubContainer($"orders-{role}-0", Clusters.Config(cluster, $"orders-{role}-config"));
        node.Write($"{Old}/meta.properties", "node.id=1000\ndirectory.id=old\n");
        node.Write($"{Old}/__cluster_metadata-0/0.log", "records");
        return node;
    }
}
