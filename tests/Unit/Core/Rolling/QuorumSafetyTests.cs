namespace GitOpsKafka.Tests.Unit.Core.Rolling;

public sealed class QuorumSafetyTests
{
    [Fact]
    public void Controllers_restart_before_brokers_and_their_leader_last()
    {
        var state = RollingRestartSamples.SeparateRoles;

        Assert.Equal("orders-controllers-1", RollingRestartSamples.NextPod(state));
        Assert.Equal(
            "orders-controllers-2",
            RollingRestartSamples.NextPod(state.WithUpdatedPod("orders-controllers-1"))
        );
        Assert.Equal(
            "orders-controllers-0",
            RollingRestartSamples.NextPod(
                state.WithUpdatedPod("orders-controllers-1").WithUpdatedPod("orders-controllers-2")
            )
        );
        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(RollingRestartSamples.BrokersOnly));
    }

    [Fact]
    public void Combined_nodes_restart_with_the_leader_last()
    {
        Assert.Equal("orders-brokers-1", RollingRestartSamples.NextPod(RollingRestartSamples.CombinedRoles));
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(RollingRestartSamples.CombinedRoles with { Order = ["orders-brokers-0"] })
        );
    }

    [Theory]
    [InlineData(1.5, null)]
    [InlineData(
        2.5,
        "orders-controllers-1 to catch up with the quorum, which needs a majority without orders-controllers-2"
    )]
    [InlineData(
        null,
        "orders-controllers-1 to catch up with the quorum, which needs a majority without orders-controllers-2"
    )]
    public void Controller_restarts_only_while_a_majority_without_it_has_caught_up(
        double? lagSeconds,
        string? waitReason
    )
    {
        var state = RollingRestartSamples
            .SeparateRoles.WithUpdatedPod("orders-controllers-1")
            .WithVoterLag(1001, lagSeconds);

        if (waitReason is null)
            Assert.Equal("orders-controllers-2", RollingRestartSamples.NextPod(state));
        else
            Assert.Equal(waitReason, RollingRestartSamples.WaitReason(state));
    }

    [Fact]
    public void Lagging_voter_restarts_first() =>
        Assert.Equal(
            "orders-controllers-1",
            RollingRestartSamples.NextPod(RollingRestartSamples.SeparateRoles.WithVoterLag(1001, null))
        );

    [Theory]
    [InlineData(1, 0, true)]
    [InlineData(2, 0, true)]
    [InlineData(2, 1, false)]
    [InlineData(4, 0, true)]
    [InlineData(4, 1, false)]
    [InlineData(5, 1, true)]
    [InlineData(5, 2, false)]
    public void Number_of_voters_that_may_lag_depends_on_the_quorum_size(int voters, int lagging, bool mayRestart)
    {
        int[] ids = [.. Enumerable.Range(1000, voters)];
        var state = (
            RollingRestartSamples.SeparateRoles with
            {
                Nodes = [.. Enumerable.Range(0, voters).Select(RollingRestartSamples.Controller)],
                Order = ["orders-controllers-0"],
            }
        ).With(RollingRestartSamples.Quorum(1000, ids));
        state = ids.Skip(1).Take(lagging).Aggregate(state, (current, id) => current.WithVoterLag(id, 60));

        if (mayRestart)
            Assert.Equal("orders-controllers-0", RollingRestartSamples.NextPod(state));
        else
            Assert.Contains(
                "to catch up with the quorum",
                RollingRestartSamples.WaitReason(state),
                StringComparison.Ordinal
            );
    }

    [Fact]
    public void Two_remaining_voters_wait_for_the_third_to_rejoin_the_quorum()
    {
        var state = RollingRestartSamples.SeparateRoles.With(RollingRestartSamples.Quorum(1000, 1000, 1002));

        Assert.Equal("orders-controllers-1", RollingRestartSamples.NextPod(state));
        Assert.Equal(
            "orders-controllers-1 to join the voters so that orders-controllers-2 can restart safely",
            RollingRestartSamples.WaitReason(state.WithUpdatedPod("orders-controllers-1"))
        );
    }

    [Fact]
    public void Combined_nodes_wait_until_the_worker_has_added_a_missing_voter() =>
        Assert.Equal(
            "orders-brokers-1 to join the voters so that orders-brokers-2 can restart safely",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples
                    .CombinedRoles.With(RollingRestartSamples.Quorum(0, 0, 2))
                    .WithUpdatedPod("orders-brokers-1")
            )
        );

    [Fact]
    public void Controllers_wait_while_the_quorum_is_unknown_or_has_no_leader()
    {
        Assert.Equal(
            "the quorum to report its state (no leader answered)",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.SeparateRoles.With(new Observed<QuorumView>.Unknown("no leader answered"))
            )
        );
        Assert.Equal(
            "the quorum to have a leader",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.SeparateRoles.With(RollingRestartSamples.Quorum(null, 1000, 1001, 1002))
            )
        );
    }

    [Fact]
    public void Brokers_wait_while_the_quorum_is_unknown_or_has_no_leader()
    {
        Assert.Equal(
            "the quorum to report its state (no leader answered)",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.BrokersOnly.With(new Observed<QuorumView>.Unknown("no leader answered"))
            )
        );
        Assert.Equal(
            "the quorum to have a leader",
            RollingRestartSamples.WaitReason(
                RollingRestartSamples.BrokersOnly.With(RollingRestartSamples.Quorum(null, 1000, 1001, 1002))
            )
        );
    }

    [Fact]
    public void Dedicated_brokers_do_not_wait_for_lagging_voters() =>
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(
                RollingRestartSamples.BrokersOnly.WithVoterLag(1001, 60).WithVoterLag(1002, null)
            )
        );

    [Fact]
    public void Controller_that_is_not_listed_as_a_voter_is_treated_as_one()
    {
        var state = RollingRestartSamples.SeparateRoles.With(RollingRestartSamples.Quorum(1000, 1000, 1001, 1003)) with
        {
            Order = ["orders-controllers-2"],
        };

        Assert.Equal("orders-controllers-2", RollingRestartSamples.NextPod(state));
        Assert.Equal(
            "controller 1003 to catch up with the quorum, which needs a majority without orders-controllers-2",
            RollingRestartSamples.WaitReason(state.WithVoterLag(1003, 60))
        );
    }
}
