using GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>Each test has one minute of samples, and the pod under test is deleted after 30 seconds.</summary>
public sealed class SecondReplicaCheckTests
{
    private static readonly int[] Brokers = [0, 1, 2];

    private static readonly int[] Voters = [1000, 1001, 1002];

    private static readonly PodDeletion Broker = new("orders-brokers-0", At(30));

    [Theory]
    [InlineData(10, 40, true)]
    [InlineData(10, 29, false)]
    [InlineData(27, 40, false)]
    public void Other_replica_counts_if_it_is_still_out_of_sync_and_there_was_time_to_notice(
        int first,
        int last,
        bool isViolation
    )
    {
        var check = new SecondReplicaCheck(Observe(node: 1, first, last), [Broker], []);

        Assert.Equal(isViolation, check.FindViolations().Count > 0);
    }

    [Fact]
    public void Replica_that_the_worker_deleted_itself_counts_immediately()
    {
        var check = new SecondReplicaCheck(Observe(node: 1, 28, 40), [new("orders-brokers-1", At(27)), Broker], []);

        Assert.Equal([$"{Broker} took down a second replica of orders-0: broker 1 was down"], check.FindViolations());
    }

    [Fact]
    public void Power_loss_counts_before_Kafka_notices_it()
    {
        var check = new SecondReplicaCheck(Observe(node: 1, 50, 60), [Broker], [new("node1", At(21), At(60))]);

        Assert.Single(check.FindViolations());
    }

    [Fact]
    public void Replica_that_is_already_down_may_be_deleted() =>
        Assert.Empty(new SecondReplicaCheck(Observe(node: 0, 10, 40), [Broker], []).FindViolations());

    [Fact]
    public void Broker_that_a_full_disk_has_stopped_may_be_deleted_before_Kafka_notices_it()
    {
        var observations = Observe(node: 1, 10, 40, seconds: 28);
        observations.Pods.Add(At(28), [new(Broker.Pod, "node0", IsReady: false, "apache/kafka")]);
        var check = new SecondReplicaCheck(observations, [Broker], []) { FullDisks = [(Broker.Pod, At(27), At(60))] };

        Assert.NotEmpty(new SecondReplicaCheck(observations, [Broker], []).FindViolations());
        Assert.Empty(check.FindViolations());
    }

    [Fact]
    public void Second_voter_is_reported()
    {
        PodDeletion controller = new("orders-controllers-0", At(30));

        var check = new SecondReplicaCheck(Observe(node: 1002, 10, 40), [controller], []);

        Assert.Equal([$"{controller} left 1 of 3 voters"], check.FindViolations());
    }

    [Fact]
    public void Second_voter_is_reported_although_Kafka_stops_responding()
    {
        PodDeletion controller = new("orders-controllers-0", At(30));

        var check = new SecondReplicaCheck(Observe(node: 1002, 10, 40, seconds: 30), [controller], []);

        Assert.Single(check.FindViolations());
    }

    [Fact]
    public void Pod_that_is_not_ready_in_a_restored_etcd_does_not_count()
    {
        var observations = Observe(node: 1, 50, 60, seconds: 20);
        for (var second = 20; second < 40; second++)
            observations.Pods.Add(At(second), [new("orders-brokers-0", "node0", IsReady: true, "apache/kafka")]);

        Assert.NotEmpty(new SecondReplicaCheck(observations, [Broker], []).FindViolations());
        Assert.Empty(new SecondReplicaCheck(observations, [Broker], []) { EtcdRestores = [At(30)] }.FindViolations());
    }

    [Fact]
    public void Scale_in_of_a_broker_with_replicas_is_reported_unless_a_fault_caused_it()
    {
        var observations = Observe(node: 1, 50, 60);
        observations.RequiredPods.Add(At(29), ["orders-brokers-1", "orders-brokers-2"]);
        observations.RequiredPods.Add(At(30), ["orders-brokers-1"]);

        var check = new SecondReplicaCheck(observations, [], []);

        Assert.Single(check.FindUndrainedRemovals(_ => false));
        Assert.Empty(check.FindUndrainedRemovals(_ => true));
    }

    /// <summary>Returns samples in which all pods are ready, but Kafka reports one node as down for a while.</summary>
    private static Observations Observe(int node, int first, int last, int seconds = 60)
    {
        var observations = new Observations();
        for (var second = 0; second < seconds; second++)
        {
            int[] down = first <= second && second <= last ? [node] : [];
            observations.Partitions.Add(At(second), [new("orders", 0, Brokers, [.. Brokers.Except(down)])]);
            observations.Quorum.Add(At(second), new QuorumState(Voters, [.. Voters.Except(down)]));
            observations.Pods.Add(
                At(second),
                [
                    .. from role in new[] { "brokers", "controllers" }
                    from ordinal in Brokers
                    select new PodState($"orders-{role}-{ordinal}", $"node{ordinal}", IsReady: true, "apache/kafka"),
                ]
            );
        }

        return observations;
    }

    private static DateTimeOffset At(int second) => DateTimeOffset.UnixEpoch.AddSeconds(second);
}
