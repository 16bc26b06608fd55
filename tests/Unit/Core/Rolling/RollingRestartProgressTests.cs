using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

public sealed class RollingRestartProgressTests
{
    [Fact]
    public void Total_counts_the_nodes_of_all_roles_that_restart()
    {
        Assert.Equal(new RollingRestartProgress(6, 6), ProgressOf(RollingRestartSamples.SeparateRoles));
        Assert.Equal(new RollingRestartProgress(3, 3), ProgressOf(RollingRestartSamples.BrokersOnly));
    }

    [Fact]
    public void Restarted_and_terminating_nodes_count_as_done() =>
        Assert.Equal(
            new RollingRestartProgress(3, 1),
            ProgressOf(
                RollingRestartSamples
                    .BrokersOnly.WithUpdatedPod("orders-brokers-0")
                    .With("orders-brokers-1", pod => pod with { IsTerminating = true })
            )
        );

    private static RollingRestartProgress ProgressOf(RollingRestartState state) =>
        RollingRestartProgress.Of(
            state.Order,
            new ClusterNodes(state.Nodes, [Role(isBroker: false), Role(isBroker: true)])
        );

    private static RoleNodes Role(bool isBroker) =>
        new(isBroker, Desired: 3, Existing: 3, Ready: 3, IsObserved: true, IsCurrent: false, []);
}
