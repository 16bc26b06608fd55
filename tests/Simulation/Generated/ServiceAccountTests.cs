using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated;

public sealed class ServiceAccountTests
{
    [Fact]
    public void Removed_service_account_does_not_stay_in_the_pods()
    {
        var manifests = Baselines.Get("registry").Manifests;
        var registry = manifests.Get(manifests.Keys.First(key => key.Kind == "SchemaRegistry"));
        registry["spec"]!["template"] = new JsonObject { ["serviceAccountName"] = "second-account" };
        HistoryStep[] steps =
        [
            new("Install", manifests.ToFiles()),
            new("Set the account", manifests.With(registry).ToFiles()),
            new("Revert", manifests.ToFiles()),
        ];

        var result = SimulatedHistories.Run(new GeneratedHistory("account", Prerequisites.For(steps), [.. steps]));

        Assert.Empty(result.Failures);
    }
}
