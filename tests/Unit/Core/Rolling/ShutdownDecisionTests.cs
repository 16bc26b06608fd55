using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

public sealed class ShutdownDecisionTests
{
    private const string First = "orders-brokers-0";
    private const string Second = "orders-brokers-1";

    private static readonly RollingRestartState Healthy = RollingRestartSamples.BrokersOnly;

    [Fact]
    public void Every_class_gets_the_safety_checks()
    {
        Assert.IsType<RollingRestartAction.Restart>(Decide(EffectClass.Reversible, Healthy, First));
        Assert.IsType<RollingRestartAction.QueryHealth>(
            Decide(EffectClass.Reversible, Healthy with { Health = null }, First)
        );
        Assert.IsType<RollingRestartAction.Wait>(Decide(EffectClass.Reversible, Healthy.WithUnreadyPod(Second), First));
        Assert.IsType<RollingRestartAction.Wait>(Decide(EffectClass.Reversible, Healthy, First, Second));
    }

    [Fact]
    public void Repair_of_a_failed_node_waits_for_a_pause_but_not_for_Kafka_or_a_window()
    {
        var failed = Healthy.WithFailedPod(First) with
        {
            Health = null,
            Facts = new() { ClientProtection = ClusterGateFacts.ClosedWindow },
        };
        var paused = failed with { Facts = new() { Pauses = [ClusterGateFacts.PausedRestarts] } };

        Assert.IsType<RollingRestartAction.Restart>(Decide(EffectClass.Reversible, failed, First));
        Assert.IsType<RollingRestartAction.Wait>(Decide(EffectClass.Reversible, paused, First));
    }

    private static RollingRestartAction Decide(EffectClass effect, RollingRestartState state, params string[] names) =>
        ShutdownDecision.Of(
            effect,
            [.. state.Nodes.Select(node => node.Pod).IntersectBy(names, pod => pod.Name)],
            state
        );
}
