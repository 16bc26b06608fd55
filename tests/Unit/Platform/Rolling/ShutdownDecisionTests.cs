using GitOpsKafka.Platform.Gating;
using GitOpsKafka.Platform.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Platform.Rolling;

public sealed class ShutdownDecisionTests
{
    private const string First = "orders-brokers-0";
    private const string Second = "orders-brokers-1";

    private static readonly EffectClass Toy = new("Restart a node for a toy operation", Blocker.None);
    private static readonly RollingRestartState Healthy = RollingRestartSamples.BrokersOnly;

    [Fact]
    public void Operation_without_blockers_still_gets_the_safety_checks()
    {
        Assert.IsType<RollingRestartAction.Restart>(Decide(Toy, Healthy, First));
        Assert.IsType<RollingRestartAction.QueryHealth>(Decide(Toy, Healthy with { Health = null }, First));
        Assert.IsType<RollingRestartAction.Wait>(Decide(Toy, Healthy.WithUnreadyPod(Second), First));
        Assert.IsType<RollingRestartAction.Wait>(Decide(Toy, Healthy, First, Second));
    }

    [Fact]
    public void Repair_of_a_failed_node_waits_for_a_pause_but_not_for_Kafka_or_a_window()
    {
        var failed = Healthy.WithFailedPod(First) with
        {
            Health = null,
            Facts = new() { IsOutsideWindow = true },
        };
        var paused = failed with { Facts = new() { IsPaused = true } };

        Assert.IsType<RollingRestartAction.Restart>(Decide(EffectClass.RepairRestart, failed, First));
        Assert.IsType<RollingRestartAction.Wait>(Decide(EffectClass.RepairRestart, paused, First));
    }

    private static RollingRestartAction Decide(EffectClass effect, RollingRestartState state, params string[] names) =>
        ShutdownDecision.Of(
            effect,
            [.. state.Nodes.Select(node => node.Pod).IntersectBy(names, pod => pod.Name)],
            state
        );
}
