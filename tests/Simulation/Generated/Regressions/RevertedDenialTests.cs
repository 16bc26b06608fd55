using GitOpsKafka.Platform.Events;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class RevertedDenialTests
{
    /// <summary>The worker would otherwise apply the reverted manifest if the denial ended.</summary>
    [Fact]
    public void Revert_supersedes_an_update_that_the_webhook_denies()
    {
        var history = new WrittenHistory("connect-tenant");
        var installed = history.Manifests;

        var steps = history
            .Edit("KafkaConnector", connector => connector["spec"]!["connectRef"]!["namespace"] = "first")
            .Commit(installed)
            .Run();

        var events = steps[2].Events;
        Assert.Single(events.OfType<PlatformEvent.ChangeSuperseded>());
        Assert.Empty(events.OfType<PlatformEvent.ChangeFailed>());
    }
}
