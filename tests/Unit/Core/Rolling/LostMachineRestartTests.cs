using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

/// <summary>The machine of broker 2 and of the last controller is lost.</summary>
public sealed class LostMachineRestartTests
{
    private static readonly RollingRestartState Drained = Lose(RollingRestartSamples.BrokersOnly)
        .With(RollingRestartSamples.Partition(replicas: [0, 1], minInSync: 1));

    [Fact]
    public void Brokers_restart_after_the_lost_broker_was_drained() =>
        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(Drained));

    [Fact]
    public void No_broker_restarts_while_the_lost_broker_has_a_replica() =>
        AssertWaitsForTheMachine(Drained.With(RollingRestartSamples.Partition(inSync: [0, 1], minInSync: 1)));

    [Fact]
    public void No_controller_restarts() =>
        AssertWaitsForTheMachine(Drained with { Order = RollingRestartSamples.SeparateRoles.Order });

    [Fact]
    public void No_broker_restarts_without_a_majority_of_the_controllers() =>
        AssertWaitsForTheMachine(Lose(Drained, "orders-controllers-1"));

    [Fact]
    public void Restart_stops_at_a_broker_that_fails_with_the_new_configuration() =>
        AssertWaitsForTheMachine(Drained.WithUpdatedPod("orders-brokers-0").WithFailedPod("orders-brokers-0"));

    private static void AssertWaitsForTheMachine(RollingRestartState state) =>
        Assert.Contains("orders-brokers-2 (its machine", RollingRestartSamples.WaitReason(state));

    private static RollingRestartState Lose(RollingRestartState state) =>
        Lose(Lose(state, "orders-brokers-2"), "orders-controllers-2");

    private static RollingRestartState Lose(RollingRestartState state, string pod) =>
        state.With(pod, view => view with { IsReady = false, IsMachineNotReady = true });
}
