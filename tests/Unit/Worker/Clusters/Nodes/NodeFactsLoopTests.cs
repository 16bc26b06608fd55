using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Clusters.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Nodes;

public sealed class NodeFactsLoopTests
{
    [Fact]
    public void Missing_racks_and_addresses_are_reported_once_as_events_of_the_cluster() =>
        Run(async platform =>
        {
            await ApplyClusterAsync(platform, AddUnresolvableRackAndListener);
            await platform.WaitAsync(60);

            var events = (await platform.Api.ListAsync(ResourceType.Events, "streaming", null, default)).Items;
            Assert.All(events, recorded =>
                Assert.Equal("KafkaCluster", recorded.At("involvedObject", "kind")?.GetString())
            );
            Assert.Equal(
                [
                    "AddressPending",
                    "AddressPending",
                    "AddressPending",
                    "NodeHasNoRack",
                    "NodeHasNoRack",
                    "NodeHasNoRack",
                ],
                events.Select(recorded => recorded.At("reason")?.GetString()).Order(StringComparer.Ordinal)
            );
            Assert.Contains(events, recorded =>
                recorded.At("message")?.GetString()
                == "orders-brokers-1 is waiting for the load balancer to assign an address to Service orders-lb-1"
            );
        });

    [Fact]
    public void Formed_quorum_marker_is_written_and_survives_a_reapply_of_the_ConfigMap() =>
        Run(async platform =>
        {
            var live = await ApplyClusterAsync(platform, AddControllerVolume);
            var file = FormedQuorum.FileOf(live.Uid);
            await platform.WaitAsync(60);
            Assert.False(await HasFileAsync(platform, file));

            await platform.Api.SetStatusAsync(live.Key, """{"quorumVersion": 1, "voters": [1000, 1001, 1002]}""");
            await platform.WaitAsync(5);
            Assert.True(await HasFileAsync(platform, file));

            await ApplyClusterAsync(platform, AddControllerVolume);
            Assert.True(await HasFileAsync(platform, file));
        });

    /// <summary>Runs the test while the loop is running.</summary>
    private static void Run(Func<SimulatedPlatform, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            await using var services = platform
                .WorkerServices()
                .AddSingleton<NodeFactsWriter>()
                .AddSingleton<NodeFactsLoop>()
                .BuildServiceProvider();
            await using var loops = new BackgroundLoops(
                services.GetRequiredService<WatchCaches>().RunAsync,
                services.RunLoopAsync<NodeFactsLoop>
            );
            await test(platform);
        });
    }

    private static async Task<bool> HasFileAsync(SimulatedPlatform platform, string file) =>
        (
            await platform.Api.GetAsync(
                new ObjectKey(ResourceType.ConfigMaps, "streaming", "orders-controllers-config"),
                default
            )
        )!.At("data", file)
            is not null;

    private static void AddControllerVolume(JsonNode spec) =>
        spec["controllers"]!["storage"] = JsonNode.Parse("""{"volumes": [{"id": 0, "size": "1Gi"}]}""");

    /// <summary>
    /// Adds a rack label that no Kubernetes node has, and a load balancer listener that never gets an address.
    /// </summary>
    private static void AddUnresolvableRackAndListener(JsonNode spec)
    {
        spec["rack"] = new JsonObject { ["topologyKey"] = "topology.kubernetes.io/zone" };
        spec["listeners"] = new JsonArray(
            new JsonObject
            {
                ["name"] = "lb",
                ["port"] = 9095,
                ["type"] = "loadbalancer",
            }
        );
    }

    private static async Task<KubeObject> ApplyClusterAsync(SimulatedPlatform platform, Action<JsonNode> edit)
    {
        var json = World.Cluster().Manifest.ToNode();
        edit(json["spec"]!);
        var cluster = DesiredResource.FromManifest(KubeObject.Of(World.Cluster().Manifest.Key.Type, json));
        var live = await platform.ApplyAsync(cluster.Manifest);
        foreach (var rendered in ClusterRenderer.Render((KafkaCluster)cluster.Value, live.Uid))
            await platform.ApplyAsync(rendered);
        return live;
    }
}
