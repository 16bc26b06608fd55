using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

public sealed class DeniedUpdateTests
{
    [Theory]
    [InlineData("external-connect", "KafkaConnector", "connectorName")]
    [SoakData("mirror", "KafkaMirror", "connectRef.name")]
    public void Denial_of_an_update_is_reported_until_it_is_reverted(string baseline, string kind, string path)
    {
        var manifests = Baselines.Get(baseline).Manifests;
        var manifest = manifests.Get(manifests.Keys.First(key => key.Kind == kind));
        var fields = path.Split('.');
        fields[..^1].Aggregate(manifest["spec"]!, (parent, field) => parent[field]!)[fields[^1]] = "renamed";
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
