using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

public sealed class NodePortTests
{
    [Fact]
    public void Plan_shows_the_restart_for_a_new_node_port()
    {
        var manifests = Baselines.Get("node-port").Manifests;
        var cluster = manifests.Get(manifests.Keys.First(key => key.Kind == KafkaCluster.KindName));
        cluster["spec"]!["listeners"]![0]!["external"] = new JsonObject { ["brokerNodePort"] = 32100 };
        HistoryStep[] steps =
        [
            new("Install", manifests.ToFiles()),
            new("Set the port", manifests.With(cluster).ToFiles()),
        ];
        var history = new GeneratedHistory("node port", Prerequisites.For(steps), [.. steps]);

        var result = SimulatedPlatform.Run(1, platform => HistoryRunner.RunAsync(history, platform));

        var effects = result.Steps[1].Preview!.Plan.Changes.SelectMany(change => change.Effects);
        Assert.EndsWith(
            ":32100",
            Assert.Single(effects.OfType<ClusterEffect.RestartNodes>()).Reasons[0],
            StringComparison.Ordinal
        );
        Assert.Empty(result.Failures);
    }
}
