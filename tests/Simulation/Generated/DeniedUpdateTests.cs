using GitOpsKafka.Tests.Simulation.Generated.Model;
using GitOpsKafka.Tests.Simulation.Generated.Model.Fields;
using GitOpsKafka.Tests.Simulation.Generated.Model.Oracles;
using GitOpsKafka.Tests.Simulation.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

public sealed class DeniedUpdateTests
{
    [Theory]
    [InlineData("external-connect", "KafkaConnector", "connectorName")]
    [InlineData("mirror", "KafkaMirror", "sourceAlias")]
    public void Running_connectors_do_not_hide_a_denial_until_it_is_reverted(string baseline, string kind, string field)
    {
        var manifests = Baselines.Get(baseline).Manifests;
        var manifest = manifests.Get(manifests.Keys.First(key => key.Kind == kind));
        manifest["spec"]![field] = "renamed";
        HistoryStep[] steps =
        [
            new("Install", manifests.ToFiles()),
            new("Change an immutable field", manifests.With(manifest).ToFiles()),
            new("Revert", manifests.ToFiles()),
        ];
        var history = new GeneratedHistory("denial", Prerequisites.For(steps), [.. steps]);

        var records = SimulatedPlatform.Run(1, platform => HistoryRunner.RecordAsync(history, platform));

        Assert.Contains("immutable", Assert.Single(records[1].Problems), StringComparison.Ordinal);
        Assert.Empty(records[2].Problems);
    }
}
