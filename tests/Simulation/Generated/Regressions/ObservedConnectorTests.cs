using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class ObservedConnectorTests
{
    [Fact]
    public void State_of_an_observed_connector_follows_Connect_while_it_differs_from_the_manifest()
    {
        var history = new WrittenHistory("external-connect");
        var manifests = history.Manifests;
        var managed = manifests.Keys.First(key => key.Kind == "KafkaConnector");
        var connect = manifests.Get(manifests.Keys.First(key => key.Kind == "ExternalKafkaConnect"));
        connect["metadata"]!["namespace"] = "platform";
        connect["spec"]!["mode"] = "Observe";
        var observed = manifests.Get(managed);
        observed["metadata"]!["namespace"] = "platform";

        var steps = history
            .Commit(manifests.With(connect).With(observed))
            .Commit(history.Manifests.With(Paused(manifests.Get(managed))))
            .Run();

        var copy = ObjectName.Of(ResourceKey.Of(managed.Kind, "platform", managed.Name));
        Assert.Equal("PAUSED", steps[2].After.Get(copy).TextAt("status", "state"));
    }

    private static JsonObject Paused(JsonObject connector)
    {
        connector["spec"]!["state"] = "paused";
        return connector;
    }
}
