using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class ReplaceCommandTests : IDisposable
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}";

    private readonly StringWriter _output = new();

    public void Dispose() => _output.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Command_ends_when_the_node_is_ready_on_a_new_volume(bool isRestarting) =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var old = cluster.Find(ResourceType.PersistentVolumeClaims, "data-0-orders-brokers-1")!;
            if (isRestarting)
            {
                await cluster.PushAsync($"{Spec}, image: 'example.com/kafka:4.3.1'");
                await cluster.WaitUntilAsync(() => cluster.Live.IsConditionTrue("Reconciling"));
            }

            Assert.Equal(0, await ReplaceAsync(cluster, "1"));

            Assert.NotEqual(old.Uid, cluster.Find(old.Key.Type, old.Key.Name)!.Uid);
            Assert.True(cluster.Pod("brokers-1")!.IsConditionTrue("Ready"));
            Assert.Contains($"PersistentVolumeClaim {old.Key.Name}", _output.ToString());
        });

    [Fact]
    public void Second_command_replaces_the_same_node_again() => OperatedCluster.Run(Spec, async cluster =>
        {
            Assert.Equal(0, await ReplaceAsync(cluster, "1"));
            await cluster.AssertConvergesAsync();
            var pvcs = cluster.UidsOf(ResourceType.PersistentVolumeClaims);

            Assert.Equal(0, await ReplaceAsync(cluster, "1"));

            Assert.Single(cluster.UidsOf(ResourceType.PersistentVolumeClaims).Except(pvcs));
        });

    [Fact]
    public void Request_outlives_the_timeout_and_its_cancellation_is_not_a_success() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var timeout = await Assert.ThrowsAsync<CommandException>(() => ReplaceAsync(cluster, "1000", minutes: 1));
            Assert.StartsWith("timed out after 60s, but the request stays pending", timeout.Message);
            Assert.Contains("waiting for 1 other voter to have the metadata log", _output.ToString());

            var resumed = ReplaceAsync(cluster, "orders-controllers-0");
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "");

            var canceled = await Assert.ThrowsAsync<CommandException>(() => resumed);
            Assert.EndsWith("was canceled, and nothing was deleted", canceled.Message);
        });

    [Fact]
    public void Dry_run_reports_whether_the_replacement_is_safe() => OperatedCluster.Run(Spec, async cluster =>
        {
            Assert.Equal(0, await ReplaceAsync(cluster, "1", isDryRun: true));
            Assert.EndsWith("The other nodes have all its data now.\n", _output.ToString());

            await cluster.CreateTopicAsync("single", partitions: 3, replicas: 1);
            await ReplaceAsync(cluster, "1", isDryRun: true);
            Assert.Contains(
                "not safe now, so it would wait for another in-sync replica of single-",
                _output.ToString()
            );

            foreach (var id in (int[])[0, 1, 2])
                cluster.Platform.Environment.Nodes.FailNode(cluster.Pod($"brokers-{id}")!.Key);
            await cluster.WaitAsync(minutes: 1);
            await ReplaceAsync(cluster, "1", isDryRun: true);
            Assert.Contains("Could not check whether the other nodes have all its data: ", _output.ToString());
            Assert.Null(cluster.Live.Annotation(ClusterRequest.Replace.Annotation));
        });

    private Task<int> ReplaceAsync(OperatedCluster cluster, string node, int minutes = 10, bool isDryRun = false)
    {
        var services = new CliServices
        {
            Console = new CliConsole(_output, _output),
            OpenInput = () => Stream.Null,
            WorkingDirectory = "/",
            Environment = _ => null,
            Time = cluster.Platform.Environment.Clock,
            Kubernetes = _ => throw new NotSupportedException(),
            Kafka = (_, _) => throw new NotSupportedException(),
            AuditLog = _ => throw new NotSupportedException(),
        };
        var request = new ReplaceRequest(node, TimeSpan.FromMinutes(minutes))
        {
            IsConfirmed = true,
            IsDryRun = isDryRun,
        };
        var handler = new ReplaceHandler(services, cluster.Kubernetes, cluster.Platform.Environment.Kafka);
        return handler.RunAsync(cluster.Live, request, default);
    }
}
