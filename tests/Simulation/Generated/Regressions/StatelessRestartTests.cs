using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class StatelessRestartTests
{
    [Fact]
    public void Plan_shows_the_restart_of_a_proxy()
    {
        var steps = new WrittenHistory("proxy")
            .Edit("RestProxy", proxy => proxy["spec"]!["template"] = new JsonObject { ["priorityClassName"] = "high" })
            .Run();

        Assert.Equal(RiskClass.Restart, Assert.Single(steps[1].Preview!.Plan.Changes).Risk);
    }

    [Fact]
    public void Plan_shows_the_restart_of_a_registry_that_follows_a_listener()
    {
        var listener = new JsonObject
        {
            ["name"] = "inside",
            ["port"] = 9095,
            ["tls"] = false,
            ["authentication"] = OpenCluster.None(),
        };

        var steps = new WrittenHistory("registry")
            .Edit("KafkaCluster", cluster => cluster["spec"]!["listeners"] = new JsonArray(listener))
            .Run();

        Assert.Contains(steps[1].Preview!.Plan.Changes, change =>
            change is { Key.Kind: "SchemaRegistry", Risk: RiskClass.Restart }
        );
    }

    [Theory]
    [InlineData(0, true)]
    [SoakData(1, false)]
    public void Plan_shows_the_restart_of_Connect_only_if_its_own_listener_moves(int listener, bool restarts)
    {
        const string Exceptions = """[{"rule": "KC-037", "owner": "shop", "reason": "move", "until": "2036-01-01"}]""";
        var history = new WrittenHistory("connect-secured").Edit("KafkaCluster", cluster =>
            cluster["spec"]!["exceptions"] = JsonNode.Parse(Exceptions)
        );
        var original = history.Manifests;

        var steps = history
            .Edit("KafkaCluster", cluster => cluster["spec"]!["listeners"]![listener]!["port"] = 9099)
            .Commit(original)
            .Run();

        foreach (var changes in steps.Skip(2).Select(step => step.Preview!.Plan.Changes))
        {
            var connect = changes.SingleOrDefault(change => change.Key.Kind == "KafkaConnect");
            Assert.Equal(restarts, connect?.Risk == RiskClass.Restart);
        }
    }

    [Fact]
    public void Reference_to_a_registry_of_the_same_commit_is_rated_as_a_restart()
    {
        var history = new WrittenHistory("connect");
        var registries = Baselines.Get("registry").Manifests;
        var registry = registries.Keys.First(key => key.Kind == "SchemaRegistry");
        var connect = history.Manifests.Get(history.Manifests.Keys.First(key => key.Kind == "KafkaConnect"));
        connect["spec"]!["schemaRegistryRef"] = new JsonObject { ["name"] = registry.Name };

        var steps = history.Commit(history.Manifests.With(registries.Get(registry)).With(connect)).Run();

        Assert.Contains(steps[1].Preview!.Plan.Changes, change => change.Risk == RiskClass.Restart);
    }
}
