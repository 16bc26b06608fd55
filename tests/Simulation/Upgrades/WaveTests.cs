using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Simulation.Upgrades;

public sealed class WaveTests
{
    private static readonly ResourceKey Canary = ResourceKey.Of(KafkaCluster.KindName, "staging", "canary");
    private static readonly ResourceKey Orders = ResourceKey.Of(KafkaCluster.KindName, "production", "orders");

    private static readonly ImmutableSortedDictionary<string, string> NoConfig = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    [Fact]
    public void One_commit_upgrades_the_canary_before_the_cluster_in_another_namespace()
    {
        var environment = new SimulationEnvironment(new Random(1));
        var platform = new FaultFreePlatform(environment, new Random(2));

        var events = new SimulationLoop(environment.Clock, SimulationLimits.Strict).Run(() =>
            UpgradeAsync(environment, platform)
        );

        var canaryFinalizeIndex = events.FindIndex(data =>
            data is PlatformEvent.ChangeRequested request
            && request.Resource == Canary
            && request.Effects.Any(effect => effect.Kind == "finalize")
        );
        var productionUpgradeIndex = events.FindIndex(data =>
            data is PlatformEvent.ChangeRequested request && request.Resource == Orders
        );
        Assert.InRange(canaryFinalizeIndex, 0, productionUpgradeIndex);
        Assert.Contains(events, data =>
            data is PlatformEvent.ChangeBlocked blocked
            && blocked.Resource == Orders
            && blocked.Reason.Explanation.StartsWith(
                "KafkaCluster staging/canary must be upgraded first",
                StringComparison.Ordinal
            )
        );
        Assert.Empty(environment.Recorder.Violations);
    }

    /// <summary>Upgrades both clusters with one commit and waits until they have converged.</summary>
    /// <returns>The events of the upgrade.</returns>
    private static Task<List<PlatformEvent>> UpgradeAsync(SimulationEnvironment environment, FaultFreePlatform platform)
    {
        environment.Repository.Push(new Push("first", Files("4.2.1"), 1));
        return platform.RunAsync(async () =>
        {
            await platform.WaitForConvergenceAsync();
            var firstEvent = environment.EventLog.Records.Count;
            environment.Repository.Push(new Push("upgrade", Files("4.3.1"), 2));
            platform.TriggerReconcile();
            await platform.WaitForConvergenceAsync();
            return environment.EventLog.Records.Skip(firstEvent).Select(record => record.Event).ToList();
        });
    }

    private static ImmutableSortedDictionary<string, string> Files(string version) =>
        NoConfig
            .Add("staging.yaml", Cluster(Canary, version, "visibleTo: [production]"))
            .Add("production.yaml", Cluster(Orders, version, "after: [staging/canary]"));

    private static string Cluster(ResourceKey key, string version, string upgrade) =>
        new ClusterManifest(key.Name, Controllers: 0, Brokers: 1, version, NoConfig)
        {
            ExtraYaml = $"  upgrade:\n    {upgrade}\n",
        }
            .ToYaml()
            .Replace(PlatformManifests.Namespace, key.Namespace);
}
