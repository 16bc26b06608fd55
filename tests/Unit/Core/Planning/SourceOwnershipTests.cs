namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests two sources that one reconciler tracks. The first source owns the topics initially.</summary>
public sealed class SourceOwnershipTests
{
    private static readonly Commit Payments = World.Commit with
    {
        Source = ResourceKey.Of("GitSource", "payments", "platform"),
        Sha = new string('b', 40),
    };

    private static DesiredResource Invoices => World.Topic("invoices.v1");

    private static readonly PlanPolicy Policy = new() { ReconcileUnmanaged = false };

    private readonly World _world = new World()
        .Has(World.Topic())
        .Has(Invoices)
        .HasTopic("orders.v1", 6)
        .HasTopic("invoices.v1", 6);

    [Fact]
    public void Source_keeps_a_resource_while_it_contains_the_manifest_and_the_other_source_is_blocked()
    {
        var change = Assert.Single(
            Plan(RevisionOf(Payments, World.Topic(partitions: 12)), RevisionOf(World.Commit, World.Topic())).Changes
        );

        Assert.Equal(
            (World.OrdersTopic, SourceOwnership.Code, false),
            (change.Key, change.Blocked?.Code, change.IsBlockUnreported)
        );
        Assert.Equal(
            "GitSource/gitopskafka/platform also contains this resource and owns it; "
                + "remove the manifest from one of the two repositories",
            change.Blocked!.Explanation
        );
        Assert.Empty(
            Plan(
                RevisionOf(World.Commit, World.Topic(), Invoices),
                RevisionOf(Payments, World.Topic(partitions: 12))
            ).Changes
        );
    }

    [Fact]
    public void Other_source_adopts_a_resource_without_a_deletion_once_the_owner_removes_the_manifest()
    {
        Assert.Empty(Plan(RevisionOf(World.Commit, Invoices), RevisionOf(Payments, World.Topic())).Changes);

        var change = Assert.Single(
            Plan(RevisionOf(Payments, World.Topic()), RevisionOf(World.Commit, Invoices)).Changes
        );
        Assert.Null(change.Blocked);
        Assert.Equal(
            "payments_platform",
            Assert.Single(change.Effects.OfType<Effect.ApplyObject>()).Desired.Label(MetadataKeys.Source)
        );
    }

    [Fact]
    public void Resource_that_moved_to_another_source_can_move_back()
    {
        var transferred = Assert
            .Single(Plan(RevisionOf(Payments, World.Topic()), RevisionOf(World.Commit, Invoices)).Changes)
            .Effects.OfType<Effect.ApplyObject>()
            .Single()
            .Desired;
        _world.Edit(
            key => key == transferred.Key,
            json =>
            {
                json["metadata"]!["labels"] = transferred.ToNode()["metadata"]!["labels"]!.DeepClone();
                json["metadata"]!["annotations"] = transferred.ToNode()["metadata"]!["annotations"]!.DeepClone();
            }
        );
        Assert.Empty(Planner.Plan(RevisionOf(World.Commit, World.Topic(), Invoices), _world.Observed, Policy).Changes);

        var returned = Assert.Single(
            Plan(RevisionOf(World.Commit, World.Topic(), Invoices), RevisionOf(Payments)).Changes
        );

        Assert.Null(returned.Blocked);
        Assert.True(CauseData.Of(returned).IsLetGo);
    }

    [Fact]
    public void First_source_creates_a_resource_that_has_no_owner_yet()
    {
        var world = new World().HasNoTopics();

        Assert.Null(
            Assert
                .Single(
                    Plan(RevisionOf(World.Commit, World.Topic()), RevisionOf(Payments, World.Topic()), world).Changes
                )
                .Blocked
        );
        Assert.Equal(
            SourceOwnership.Code,
            Assert
                .Single(
                    Plan(RevisionOf(Payments, World.Topic()), RevisionOf(World.Commit, World.Topic()), world).Changes
                )
                .Blocked?.Code
        );
    }

    [Fact]
    public void Unread_source_keeps_its_resources()
    {
        var unread = new OtherSources([], [World.Commit.Source]);

        Assert.Equal(
            SourceOwnership.Code,
            Assert
                .Single(
                    Planner
                        .Plan(RevisionOf(Payments, World.Topic()), _world.Observed with { Others = unread }, Policy)
                        .Changes
                )
                .Blocked?.Code
        );
    }

    [Theory]
    [InlineData("gitopskafka", "SourceUnread")]
    [InlineData("streaming", "SourceUnread")]
    [InlineData("payments", null)]
    public void Plan_blocks_the_deletion_of_a_resource_that_an_unread_source_may_contain(
        string @namespace,
        string? reason
    )
    {
        var unread = new OtherSources([], [ResourceKey.Of("GitSource", @namespace, "another")]);

        var delete = Assert.Single(
            Planner.Plan(RevisionOf(World.Commit, Invoices), _world.Observed with { Others = unread }, Policy).Changes
        );

        Assert.Equal((ChangeOperation.Delete, reason), (delete.Operation, delete.Blocked?.Code));
    }

    [Fact]
    public void Plan_blocks_deletions_while_the_head_of_any_source_is_unknown()
    {
        var rejected = OtherSources.None with { OutdatedSources = [ResourceKey.Of("GitSource", "streaming", "team")] };

        Assert.Equal("RevisionRejected", BlockOf(_world.Observed with { Head = HeadState.Rejected }));
        Assert.Equal("SourceUnread", BlockOf(_world.Observed with { Head = HeadState.Unreadable }));
        Assert.Equal("SourceUnread", BlockOf(_world.Observed with { Others = rejected }));

        string? BlockOf(ObservedState observed) =>
            Assert.Single(Planner.Plan(RevisionOf(World.Commit, Invoices), observed, Policy).Changes).Blocked?.Code;
    }

    [Fact]
    public void Unreadable_source_does_not_block_its_own_deletion()
    {
        var source = ResourceKey.Of("GitSource", "streaming", "team");

        Assert.Null(UnknownHeads.CheckOthers(source, OtherSources.None with { OutdatedSources = [source] }));
    }

    [Theory]
    [InlineData("gitopskafka", "platform", "platform")]
    [InlineData("payments", "platform", "payments_platform")]
    public void Source_label_is_derived_from_the_namespace_and_name(string @namespace, string name, string label) =>
        Assert.Equal(label, MetadataKeys.SourceLabelOf(ResourceKey.Of("GitSource", @namespace, name)));

    [Fact]
    public void Long_source_names_fit_into_a_label_and_remain_distinct()
    {
        string[] labels =
        [
            .. new[] { "a", "b" }.Select(suffix =>
                MetadataKeys.SourceLabelOf(ResourceKey.Of("GitSource", "payments", new string('x', 80) + suffix))
            ),
        ];

        Assert.All(labels, label => Assert.Equal(63, label.Length));
        Assert.NotEqual(labels[0], labels[1]);
    }

    private Plan Plan(Revision revision, Revision other, World? world = null) =>
        Planner.Plan(revision, (world ?? _world).Observed with { Others = new OtherSources([other], []) }, Policy);

    private static Revision RevisionOf(Commit commit, params DesiredResource[] resources) =>
        new World().HasInGit(resources).Revision with
        {
            Commit = commit,
        };
}
