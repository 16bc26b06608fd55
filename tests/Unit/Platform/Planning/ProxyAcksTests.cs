using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Karapace.RestProxies.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Tests.Unit.Platform.Planning;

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
    public void Proxy_of_an_earlier_release_is_not_restarted_for_the_default() =>
        Assert.Null(WithoutDefault(hasAnnotation: false).PlanOf(World.Proxy()));

    [Fact]
    public void Proxy_of_an_earlier_release_is_not_restarted_by_scaling() =>
        Assert.Empty(Acks(WithoutDefault(hasAnnotation: false).PlanOf(World.Proxy(""" "replicas":3 """))));

    [Fact]
    public void Proxy_of_an_earlier_release_gets_the_default_with_its_next_restart()
    {
        var proxy = World.Proxy(""" "image":"example.com/karapace:6.2.0" """);

        var change = WithoutDefault(hasAnnotation: false).PlanOf(proxy);

        Assert.Equal(["all"], Acks(change));
    }

    [Fact]
    public void Removed_default_is_restored_as_drift()
    {
        var change = WithoutDefault(hasAnnotation: true).PlanOf(World.Proxy());

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(["all"], Acks(change));
    }

    private static World WithoutDefault(bool hasAnnotation) =>
        new World()
            .Has(World.Cluster())
            .Has(World.Proxy())
            .HasServersOf(World.Proxy(), (key, json) =>
            {
                if (key.Type != ResourceType.StatefulSets)
                    return;
                Environment(json).RemoveAll(variable => (string?)variable!["name"] == AcksVariable);
                if (!hasAnnotation)
                    json["metadata"]!["annotations"]!.AsObject().Remove(ProducerAcks.Annotation);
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
