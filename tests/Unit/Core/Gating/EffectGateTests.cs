using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Gating;

public sealed class EffectGateTests
{
    private const string Pod = "orders-brokers-0";

    [Theory]
    [InlineData(EffectClass.Reversible, Blocker.NewerChange, Blocker.Pause)]
    [InlineData(EffectClass.Disruptive, Blocker.NewerChange, Blocker.Pause, Blocker.ClientProtection)]
    [InlineData(EffectClass.Irreversible, Blocker.NewerChange, Blocker.Unconfirmed, Blocker.Pause)]
    public void Class_waits_only_for_its_blockers(EffectClass effect, params Blocker[] expected)
    {
        GateFacts[] cases =
        [
            GateFacts.None,
            new() { IsSuperseded = true },
            new() { Doubt = "Git may have changed" },
            new() { Pauses = [ClusterGateFacts.PausedRestarts] },
            new() { ClientProtection = ClusterGateFacts.ClosedWindow },
        ];

        var denials = cases.Select(facts => EffectGate.Decide(effect, facts)).OfType<Denial>();

        Assert.Equal(expected, denials.Select(denial => denial.Blocker));
    }

    [Fact]
    public void Hold_covers_only_its_pod()
    {
        var facts = GateFacts.None.With(ClusterGateFacts.HoldOf(Pod));

        Assert.NotNull(EffectGate.Decide(EffectClass.Reversible, facts, "orders-brokers-1", Pod));
        Assert.Null(EffectGate.Decide(EffectClass.Reversible, facts, "orders-brokers-1"));
        Assert.Null(EffectGate.Decide(EffectClass.Reversible, facts));
    }

    [Theory]
    [InlineData("platform", "gitsource/platform -n gitopskafka")]
    [InlineData("payments_team", "gitsource/team -n payments")]
    [InlineData("other", null)]
    public void Automatic_action_waits_only_for_the_source_of_its_cluster(string label, string? suspended)
    {
        var repository = Parse(
            ResourceType.ConfigMaps,
            """
            {"metadata": {"name": "gitopskafka-repository", "namespace": "gitopskafka",
               "annotations": {"gitopskafka.io/suspend": "true"}}, "data": {"name": "platform"}}
            """
        );
        var source = Parse(
            ResourceKinds.Get("GitSource").Type,
            """{"metadata": {"name": "team", "namespace": "payments"}, "spec": {"suspend": true}}"""
        );
        var cluster = Parse(
            ResourceKinds.Get("KafkaCluster").Type,
            $$"""
            {"metadata": {"name": "orders", "namespace": "streaming", "labels": {"gitopskafka.io/source": "{{label}}"} } }
            """
        );
        var observed = UncachedObserver.ToObservedState([repository, source], [repository.Key.Type, source.Key.Type]);

        var denial = Suspension.Find(cluster, observed);

        Assert.Equal(suspended, denial?.Message.Split("run: gitopskafka resume ")[1]);
    }

    private static KubeObject Parse(ResourceType type, string json) => KubeObject.Of(type, JsonNode.Parse(json)!);
}
