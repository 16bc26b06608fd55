using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class BlockedCreationsTests
{
    private readonly BlockedCreations _creations = new(new FakeTimeProvider());
    private readonly Change _creation = new World().PlanOf(World.Cluster());
    private readonly Revision _reverted = new World().Revision;
    private readonly Plan _empty = new("id", []);

    public BlockedCreationsTests() =>
        _creations.RecordPublished([_creation with { Blocked = new BlockReason("Suspended", "it is suspended") }], []);

    [Fact]
    public void End_of_a_reverted_creation_is_due_until_it_is_published()
    {
        var ended = Assert.Single(_creations.FindReverted(_empty, _reverted));

        Assert.Equal((World.OrdersCluster, "Suspended"), (ended.Key, ended.Reason.Code));
        Assert.Single(_creations.FindReverted(_empty, _reverted));
        _creations.RecordPublished([], [ended]);
        Assert.Empty(_creations.FindReverted(_empty, _reverted));
    }

    [Fact]
    public void Creation_that_is_declared_planned_or_requested_is_not_reverted()
    {
        Assert.Empty(_creations.FindReverted(_empty, new World().HasInGit(World.Cluster()).Revision));
        Assert.Empty(_creations.FindReverted(new Plan("id", [_creation]), _reverted));
        _creations.RecordPublished([_creation], []);
        Assert.Empty(_creations.FindReverted(_empty, _reverted));
    }
}
