namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class ProxyAcksTests
{
    private const string AcksVariable = "KARAPACE_PRODUCER_ACKS";

    [Theory]
    [InlineData(""" "replicas":2 """, "all")]
    [InlineData(""" "producer":{"config":{"acks":1}} """, "1")]
    [InlineData(""" "config":{"producer_acks":"0"} """, "0")]
    [InlineData(""" "template":{"extraEnv":[{"name":"KARAPACE_PRODUCER_ACKS","value":"1"}]} """, "1")]
    public void New_proxy_uses_acks_all_unless_the_manifest_sets_acks(string spec, string acks)
    {
        var proxy = World.Proxy(spec);

        Assert.Equal([acks], Acks(new World().Has(World.Cluster()).Has(proxy).PlanOf(proxy)));
    }

    [Fact]
    public void Removed_default_is_restored_as_drift()
    {
        var change = WithoutDefault().PlanOf(World.Proxy());

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(["all"], Acks(change));
    }

    private static World WithoutDefault() =>
        new World()
            .Has(World.Cluster())
            .Has(World.Proxy())
            .HasServersOf(World.Proxy(), (key, json) =>
            {
                if (key.Type != ResourceType.StatefulSets)
                    return;
                Environment(json).RemoveAll(variable => (string?)variable!["name"] == AcksVariable);
            });

    private static IEnumerable<string?> Acks(Change change)
    {
        var apply = change
            .Effects.OfType<Effect.ApplyObject>()
            .Single(effect => effect.Desired.Key.Type == ResourceType.StatefulSets);
        return Environment(apply.Desired.ToNode())
            .Where(variable => (string?)variable!["name"] == AcksVariable)
            .Select(variable => (string?)variable!["value"]);
    }

    private static JsonArray Environment(JsonObject statefulSet) =>
        statefulSet["spec"]!["template"]!["spec"]!["containers"]![0]!["env"]!.AsArray();
}
