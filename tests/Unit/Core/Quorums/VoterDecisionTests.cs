using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;

namespace GitOpsKafka.Tests.Unit.Core.Quorums;

public sealed class VoterDecisionTests
{
    [Fact]
    public void New_controllers_are_added_as_voters_one_at_a_time()
    {
        var action = Assert.IsType<VoterAction.Add>(Next(5, [1000, 1001, 1002], [0, 1, 1003, 1004]));

        Assert.Equal(
            ("orders-controllers-3", 1003, Directory(1003)),
            (action.Pod, action.Voter.Id, action.Voter.Directory)
        );
        Assert.Equal(
            new VoterEndpoint("CONTROLLER", "orders-controllers-3.orders-controllers.streaming.svc", 9090),
            Assert.Single(action.Voter.Endpoints)
        );
        Assert.Equal(1004, Assert.IsType<VoterAction.Add>(Next(5, [1000, 1001, 1002, 1003], [1004])).Voter.Id);
        Assert.IsType<VoterAction.Done>(Next(5, [1000, 1001, 1002, 1003, 1004], []));
    }

    [Fact]
    public void Excess_voters_are_removed_highest_id_first()
    {
        Assert.Equal(1004, Assert.IsType<VoterAction.Remove>(Next(3, [1000, 1001, 1002, 1003, 1004], [])).Id);
        Assert.Equal(1003, Assert.IsType<VoterAction.Remove>(Next(3, [1000, 1001, 1002, 1003], [1004])).Id);
        Assert.IsType<VoterAction.Done>(Next(3, [1000, 1001, 1002], [1003, 1004]));
    }

    [Fact]
    public void Controller_is_not_added_as_a_voter_before_it_has_caught_up()
    {
        Assert.Equal(
            "orders-controllers-3 to join the quorum as an observer",
            WaitReason(Next(5, [1000, 1001, 1002], [0, 1]))
        );
        Assert.Equal(
            "orders-controllers-3 to catch up with the metadata log",
            WaitReason(Next(5, [1000, 1001, 1002], [1003], lagging: [1003]))
        );
    }

    [Theory]
    [InlineData(
        5,
        new[] { 1000, 1001, 1002 },
        new[] { 1001, 1002 },
        "more voters to catch up before orders-controllers-3 is added as a voter: "
            + "orders-controllers-1, orders-controllers-2"
    )]
    [InlineData(
        3,
        new[] { 1000, 1001, 1002, 1003 },
        new[] { 1001, 1002 },
        "more voters to catch up before orders-controllers-3 is removed as a voter: "
            + "orders-controllers-1, orders-controllers-2"
    )]
    public void Voters_change_only_while_a_majority_of_the_resulting_quorum_has_caught_up(
        int controllers,
        int[] voters,
        int[] lagging,
        string reason
    ) => Assert.Equal(reason, WaitReason(Next(controllers, voters, [1003], lagging)));

    [Fact]
    public void Controller_that_lost_its_disk_rejoins_the_quorum_with_the_new_one()
    {
        var withNewDisk = View(1003, []) with { Directory = Directory(7) };
        var quorum = new QuorumView(1000, [.. new[] { 1000, 1001, 1002, 1003 }.Select(id => View(id, [1003]))])
        {
            Observers = [withNewDisk],
        };

        var remove = Assert.IsType<VoterAction.Remove>(VoterDecision.Next(Cluster(4), quorum));
        var add = Assert.IsType<VoterAction.Add>(
            VoterDecision.Next(Cluster(4), quorum with { Voters = quorum.Voters[..3] })
        );

        Assert.Equal((1003, Directory(1003)), (remove.Id, remove.Directory));
        Assert.Equal(Directory(7), add.Voter.Directory);
        // The leader lists the old disk as an observer for several more minutes.
        Assert.IsType<VoterAction.Done>(
            VoterDecision.Next(
                Cluster(4),
                quorum with
                {
                    Voters = [.. quorum.Voters[..3], withNewDisk],
                    Observers = [quorum.Voters[3]],
                }
            )
        );
    }

    [Fact]
    public void Repair_adds_missing_voters_but_removes_no_healthy_voter()
    {
        var quorum = new QuorumView(1000, [.. new[] { 1000, 1002, 1003 }.Select(id => View(id, []))])
        {
            Observers = [View(1001, [])],
        };

        Assert.Equal(1001, Assert.IsType<VoterAction.Add>(VoterDecision.NextRepair(Cluster(3), quorum)).Voter.Id);
        Assert.IsType<VoterAction.Done>(
            VoterDecision.NextRepair(Cluster(3), quorum with { Voters = quorum.Voters.Add(View(1001, [])) })
        );
    }

    [Fact]
    public void Voters_do_not_change_while_the_quorum_has_no_leader() =>
        Assert.Equal(
            "the quorum to have a leader",
            WaitReason(VoterDecision.Next(Cluster(5), new QuorumView(null, [View(1000, [])])))
        );

    private static string WaitReason(VoterAction action) => Assert.IsType<VoterAction.Wait>(action).Reason;

    private static VoterAction Next(int controllers, int[] voters, int[] observers, params int[] lagging) =>
        VoterDecision.Next(
            Cluster(controllers),
            new QuorumView(voters[0], [.. voters.Select(id => View(id, lagging))])
            {
                Observers = [.. observers.Except(voters).Select(id => View(id, lagging))],
            }
        );

    private static VoterView View(int id, int[] lagging) =>
        new(id, 0, lagging.Contains(id) ? TimeSpan.FromMinutes(1) : TimeSpan.Zero) { Directory = Directory(id) };

    private static DirectoryId Directory(int id) => new(new Guid(id, 0, 0, new byte[8]));

    private static KafkaCluster Cluster(int controllers) =>
        new()
        {
            Kind = KafkaCluster.KindName,
            Metadata = new ResourceMetadata { Name = "orders", Namespace = "streaming" },
            Spec = new KafkaClusterSpec
            {
                Version = "4.2.1",
                Controllers = new NodeRole { Replicas = controllers },
                Brokers = new NodeRole(),
            },
        };
}
