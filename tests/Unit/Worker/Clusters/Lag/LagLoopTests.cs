using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Clusters.Lag;
using Microsoft.Extensions.Logging.Abstractions;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Lag;

public sealed class LagLoopTests
{
    private readonly SimulatedPlatform _platform = new();
    private readonly WorkerAssignment _assignment = new();

    [Fact]
    public void Lag_is_exported_only_for_a_running_cluster_that_the_worker_owns_and_that_has_it_enabled() =>
        _platform.Run(async () =>
        {
            var caches = _platform.CreateCaches();
            var loop = new LagLoop(
                caches,
                _assignment,
                _platform.Kafka,
                _platform.Clock,
                NullLogger<ConsumerLagPoller>.Instance
            );
            await using var loops = new BackgroundLoops(caches.RunAsync, token =>
                TestLoops.RunAsync(loop, caches, _platform.Clock, _assignment, token)
            );
            await _platform.ApplyAsync(OrdersCluster("""{"version": "4.2.1"}"""));
            await _platform.ApplyAsync(LabeledBrokers());
            _platform.OrdersCluster.SetGroup(new SimulatedGroup("billing", []));

            await _platform.WaitAsync(5);
            Assert.Empty(loop.Collect());
            await _platform.WaitAsync(15);
            Assert.Contains(loop.Collect(), sample => sample.Family == LagGauges.Members);

            _assignment.SetOwnsAllOutsideGroup(false);
            await _platform.WaitAsync(2);
            Assert.Empty(loop.Collect());
            _assignment.SetOwnsAllOutsideGroup(true);
            await _platform.WaitAsync(2);
            Assert.Contains(loop.Collect(), sample => sample.Family == LagGauges.Members);

            await _platform.ApplyAsync(
                OrdersCluster("""{"version": "4.2.1", "monitoring": {"consumerLag": {"enabled": false}}}""")
            );
            await _platform.WaitAsync(2);
            Assert.Empty(loop.Collect());
        });

    /// <summary>The caches contain only the StatefulSets that have the label of a cluster.</summary>
    private static KubeObject LabeledBrokers()
    {
        var statefulSet = JsonNode.Parse(Brokers().Json.GetRawText())!;
        statefulSet["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Cluster] = "orders" };
        return Of(ResourceType.StatefulSets, statefulSet.ToJsonString());
    }
}
