namespace GitOpsKafka.Tests.Unit.Core.Rolling;

/// <summary>
/// Tests rolling restarts with brokers that do not respond while Kafka still counts their replicas as in sync.
/// </summary>
public sealed class UnresponsiveBrokerTests
{
    [Fact]
    public void Broker_restart_waits_for_a_ready_broker_that_does_not_respond() =>
        Assert.Equal(
            "broker 2 to respond",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.BrokersOnly.WithUpdatedPod("orders-brokers-2").WithUnresponsiveBroker(2)
            )
        );

    [Fact]
    public void Controller_restart_does_not_wait_for_unresponsive_brokers() =>
        Assert.Equal(
            "orders-controllers-1",
            RollingRestartSamples.NextPod(RollingRestartSamples.SeparateRoles.WithUnresponsiveBroker(2))
        );

    [Fact]
    public void Unresponsive_broker_restarts_first_because_the_new_configuration_may_fix_it()
    {
        Assert.Equal(
            "orders-brokers-2",
            RollingRestartSamples.NextPod(RollingRestartSamples.BrokersOnly.WithUnresponsiveBroker(2))
        );
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(RollingRestartSamples.CombinedRoles.WithUnresponsiveBroker(0))
        );
    }

    /// <summary>An unresponsive broker may still serve clients.</summary>
    [Fact]
    public void Unresponsive_brokers_restart_only_as_many_at_a_time_as_is_safe() =>
        Assert.Equal(
            "orders-brokers-1",
            RollingRestartSamples.NextPod(
                RollingRestartSamples.BrokersOnly.WithUnresponsiveBroker(1).WithUnresponsiveBroker(2)
            )
        );
}
