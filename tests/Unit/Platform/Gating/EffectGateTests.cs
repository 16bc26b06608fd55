using System.Text.Json.Nodes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Gating;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Tests.Unit.Platform.Gating;

public sealed class EffectGateTests
{
    private const string Pod = "orders-brokers-0";

    [Fact]
    public void Each_blocker_stops_only_the_classes_that_name_it()
    {
        var key = ResourceKey.Of("GitSource", "gitopskafka", "platform");
        var facts = new GateFacts
        {
            IsCanceled = true,
            Staleness = "the request is old",
            SuspendedResource = key,
            SuspendedSource = key,
            IsReconcilerPaused = true,
            IsSuperseded = true,
            UnreadSource = key,
            Doubt = "Git may have changed",
            Restore = new Hold(key, "a restore is running"),
            MissingApproval = "approve the operation",
            IsPaused = true,
            HeldPods = [Pod],
            BudgetWait = "the error budget to recover",
            IsOutsideWindow = true,
        };

        foreach (var blocker in Enum.GetValues<Blocker>())
        {
            var effect = new EffectClass("Run a toy operation", blocker);
            Assert.Equal(blocker, EffectGate.Decide(effect, facts, Pod)?.Blocker ?? Blocker.None);
            Assert.Null(EffectGate.Decide(effect, GateFacts.None, Pod));
        }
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

        var denial = EffectGate.Decide(EffectClass.AutomaticAction, Suspension.FactsOf(cluster, observed));

        Assert.Equal(suspended, denial?.Message.Split("run: gitopskafka resume ")[1]);
    }

    private static KubeObject Parse(ResourceType type, string json) => KubeObject.Of(type, JsonNode.Parse(json)!);
}
