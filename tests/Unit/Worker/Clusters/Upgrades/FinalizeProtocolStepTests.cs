using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Upgrades;

public sealed class FinalizeProtocolStepTests
{
    private static readonly DesiredResource Cluster = World.InZooKeeper();

    [Fact]
    public void New_cluster_uses_the_protocol_of_its_release_and_needs_no_finalization() =>
        Run(async platform =>
        {
            await ApplyAsync(platform, change: null);

            Assert.Equal("3.9-IV0", await GetReportedProtocolAsync(platform));
            Assert.Null(await ShortLivedWorker.PlanAsync(platform, Cluster));
        });

    /// <summary>
    /// Only one release with ZooKeeper is available, so the test sets a status that says the cluster was upgraded from
    /// an older one.
    /// </summary>
    [Fact]
    public void Brokers_restart_again_when_an_upgrade_is_finalized() =>
        Run(async platform =>
        {
            await platform.ApplyAsync(Cluster.Manifest);
            await SetReportedProtocolAsync(platform, "3.8-IV0");
            await ApplyAsync(platform, change: null);
            Assert.Contains(
                "inter.broker.protocol.version=3.8-IV0\n",
                await GetServerPropertiesAsync(platform),
                StringComparison.Ordinal
            );

            var outcome = await ApplyAsync(platform, await ShortLivedWorker.PlanAsync(platform, Cluster));

            Assert.Equal(
                "finalize the upgrade: inter.broker.protocol.version 3.8-IV0 → 3.9-IV0, which restarts the "
                    + "brokers and prevents a downgrade",
                outcome.Effects[0]
            );
            Assert.Equal(
                Enumerable
                    .Range(0, 3)
                    .Select(broker =>
                        $"restart orders-brokers-{broker} because of inter.broker.protocol.version 3.8-IV0 → 3.9-IV0"
                    ),
                outcome
                    .Effects.Where(effect => effect.StartsWith("restart ", StringComparison.Ordinal))
                    .Order(StringComparer.Ordinal)
            );
            Assert.DoesNotContain(
                "inter.broker.protocol.version",
                await GetServerPropertiesAsync(platform),
                StringComparison.Ordinal
            );
            Assert.Equal("3.9-IV0", await GetReportedProtocolAsync(platform));
            Assert.Null(await ShortLivedWorker.PlanAsync(platform, Cluster));
        });

    private static void Run(Func<SimulatedPlatform, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(() => test(platform));
    }

    private static async Task<Outcome.Applied> ApplyAsync(SimulatedPlatform platform, Change? change) =>
        Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(platform, Cluster, change));

    private static Task<KubeObject> SetReportedProtocolAsync(SimulatedPlatform platform, string protocol) =>
        platform.Api.SetStatusAsync(Cluster.Manifest.Key, $$"""{"metadataVersion": "{{protocol}}"}""");

    private static async Task<string> GetServerPropertiesAsync(SimulatedPlatform platform) =>
        (
            await platform.Api.GetAsync(
                new ObjectKey(ResourceType.ConfigMaps, "streaming", "orders-brokers-config"),
                default
            )
        )!
            .At("data", "server.properties")!
            .Value.GetString()!;

    private static async Task<string?> GetReportedProtocolAsync(SimulatedPlatform platform) =>
        (await platform.Api.GetAsync(Cluster.Manifest.Key, default))!.At("status", "metadataVersion")?.GetString();
}
