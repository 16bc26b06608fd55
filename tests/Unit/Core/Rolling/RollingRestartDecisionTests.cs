using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

public sealed class RollingRestartDecisionTests
{
    [Fact]
    public void First_node_in_the_order_restarts_first() =>
        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(RollingRestartSamples.BrokersOnly));

    [Fact]
    public void Rolling_restart_is_done_when_no_node_is_left() =>
        Assert.IsType<RollingRestartAction.Done>(
            RollingRestartDecision.Next(RollingRestartSamples.BrokersOnly with { Order = [] })
        );

    [Fact]
    public void Kafka_health_is_queried_only_once_all_nodes_are_ready()
    {
        var state = RollingRestartSamples.SeparateRoles with { Health = null };

        Assert.IsType<RollingRestartAction.QueryHealth>(RollingRestartDecision.Next(state));
        Assert.IsType<RollingRestartAction.Wait>(RollingRestartDecision.Next(state.WithUnreadyPod("orders-brokers-2")));
    }

    [Fact]
    public void Rolling_restart_waits_while_Kafka_does_not_respond() =>
        Assert.Equal(
            "Kafka to report whether orders-controllers-0 can restart safely (no broker answered)",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.SeparateRoles with
                {
                    Health = new Observed<KafkaHealthView>.Unknown("no broker answered"),
                }
            )
        );

    [Fact]
    public void Rolling_restart_waits_for_a_pod_that_has_not_been_recreated_yet() =>
        Assert.Equal(
            "orders-controllers-0 to be ready",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.BrokersOnly with
                {
                    Missing = ["orders-controllers-0"],
                }
            )
        );

    [Theory]
    [InlineData("orders-brokers-0")]
    [InlineData("orders-brokers-1")]
    public void Rolling_restart_waits_for_a_recovering_node_whether_or_not_it_is_updated(string pod) =>
        Assert.Equal(
            $"{pod} to be ready",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.BrokersOnly.WithUpdatedPod("orders-brokers-0").WithUnreadyPod(pod)
            )
        );

    [Fact]
    public void Rolling_restart_stops_at_the_first_updated_node_that_fails_to_start() =>
        Assert.Equal(
            "orders-brokers-0 (ErrImagePull: manifest unknown) to be ready",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples
                    .BrokersOnly.WithUpdatedPod("orders-brokers-0")
                    .WithFailedPod("orders-brokers-0", "ErrImagePull: manifest unknown")
            )
        );

    [Fact]
    public void Failed_node_restarts_before_all_others()
    {
        Assert.Equal(
            "orders-brokers-2",
            RollingRestartSamples.NextPod(RollingRestartSamples.SeparateRoles.WithFailedPod("orders-brokers-2"))
        );
        Assert.Equal(
            "orders-brokers-2",
            RollingRestartSamples.NextPod(
                RollingRestartSamples.SeparateRoles.WithFailedPod("orders-brokers-2") with
                {
                    Health = new Observed<KafkaHealthView>.Unknown("no broker answered"),
                }
            )
        );
    }

    [Fact]
    public void Node_that_never_ran_is_replaced_unless_it_is_already_updated()
    {
        var state = RollingRestartSamples.SeparateRoles.With("orders-brokers-2", pod =>
            pod with
            {
                IsReady = false,
                HasNeverRun = true,
            }
        ) with
        {
            Health = null,
        };

        Assert.Equal("orders-brokers-2", RollingRestartSamples.NextPod(state));
        Assert.Equal(
            "orders-brokers-2 to be ready",
            RollingRestartSamples.WaitReason(state.WithUpdatedPod("orders-brokers-2"))
        );
    }

    [Fact]
    public void Paused_rolling_restart_restarts_nothing_and_names_the_pending_nodes()
    {
        var wait = Assert.IsType<RollingRestartAction.Wait>(
            RollingRestartDecision.Next(
                RollingRestartSamples
                    .BrokersOnly.WithUpdatedPod("orders-brokers-2")
                    .WithFailedPod("orders-brokers-1") with
                {
                    Facts = new() { Pauses = [ClusterGateFacts.PausedRestarts] },
                }
            )
        );

        Assert.Equal(
            "annotation gitopskafka.io/paused to be removed: orders-brokers-0, orders-brokers-1 must restart",
            wait.Reason
        );
        Assert.True(wait.IsIntentional);
        Assert.IsType<RollingRestartAction.Done>(
            RollingRestartDecision.Next(
                RollingRestartSamples.BrokersOnly with
                {
                    Order = [],
                    Facts = new() { Pauses = [ClusterGateFacts.PausedRestarts] },
                }
            )
        );
    }

    [Fact]
    public void Held_nodes_are_skipped_and_then_reported_when_no_others_are_left()
    {
        var state = RollingRestartSamples.BrokersOnly with
        {
            Facts = new() { Pauses = [ClusterGateFacts.HoldOf("orders-brokers-0")] },
        };
        Assert.Equal("orders-brokers-1", RollingRestartSamples.NextPod(state));

        var onlyHeldLeft = state.WithUpdatedPod("orders-brokers-1").WithUpdatedPod("orders-brokers-2");
        Assert.Equal(
            "orders-brokers-2 to be ready",
            RollingRestartSamples.WaitReason(onlyHeldLeft.WithUnreadyPod("orders-brokers-2"))
        );
        foreach (var candidate in new[] { onlyHeldLeft, onlyHeldLeft.WithFailedPod("orders-brokers-0") })
        {
            var wait = Assert.IsType<RollingRestartAction.Wait>(RollingRestartDecision.Next(candidate));
            Assert.Equal(
                ("annotation gitopskafka.io/hold to be removed: orders-brokers-0 must restart", true),
                (wait.Reason, wait.IsIntentional)
            );
        }

        Assert.IsType<RollingRestartAction.Done>(
            RollingRestartDecision.Next(onlyHeldLeft.WithUpdatedPod("orders-brokers-0"))
        );
    }

    [Fact]
    public void Only_failed_nodes_restart_outside_the_restart_windows()
    {
        var state = RollingRestartSamples.BrokersOnly with
        {
            Facts = new() { ClientProtection = ClusterGateFacts.ClosedWindow },
        };
        var wait = Assert.IsType<RollingRestartAction.Wait>(RollingRestartDecision.Next(state));

        Assert.Equal(
            (
                "a window in spec.rolling.windows to open: orders-brokers-0, orders-brokers-1, "
                    + "orders-brokers-2 must restart",
                true
            ),
            (wait.Reason, wait.IsIntentional)
        );
        Assert.Equal("orders-brokers-1", RollingRestartSamples.NextPod(state.WithFailedPod("orders-brokers-1")));
        Assert.False(
            Assert
                .IsType<RollingRestartAction.Wait>(
                    RollingRestartDecision.Next(
                        state.WithUpdatedPod("orders-brokers-1").WithUnreadyPod("orders-brokers-1")
                    )
                )
                .IsIntentional
        );
    }

    [Fact]
    public void Nodes_restart_without_waiting_if_all_of_them_have_failed()
    {
        var state = RollingRestartSamples
            .CombinedRoles.WithFailedPod("orders-brokers-0")
            .WithFailedPod("orders-brokers-1")
            .WithFailedPod("orders-brokers-2") with
        {
            Health = null,
        };

        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(state));
        Assert.Equal(
            "orders-brokers-1",
            RollingRestartSamples.NextPod(state.With("orders-brokers-0", pod => pod with { IsTerminating = true }))
        );
        Assert.Equal(
            "orders-brokers-2",
            RollingRestartSamples.NextPod(
                state
                    .WithUpdatedPod("orders-brokers-0")
                    .With("orders-brokers-0", pod => pod with { FailureReason = null })
                    .WithUpdatedPod("orders-brokers-1")
            )
        );
    }
}
