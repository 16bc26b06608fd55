using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class RecreationTests
{
    [Fact]
    public void Objects_of_an_earlier_resource_with_the_same_name_are_no_drift()
    {
        var history = new WrittenHistory("connect-secured");
        var installed = history.Manifests;

        var steps = history.Commit(Baselines.Get("source").Manifests).Commit(installed).Run();

        Assert.Empty(steps[2].Events.OfType<PlatformEvent.DriftDetected>());
    }
}
