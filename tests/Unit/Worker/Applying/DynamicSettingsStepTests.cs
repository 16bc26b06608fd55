using GitOpsKafka.Tests.Support.Workers;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class DynamicSettingsStepTests
{
    private const string WaitReason = "a replica of orders.v1-2 to be in sync before min.insync.replicas changes";

    private readonly RollingRestartFixture _fixture = new();

    /// <summary>
    /// When <c>min.insync.replicas</c> changes, Kafka clears the eligible leaders of partitions whose only broker is
    /// down. If there are no such partitions, the change is not delayed, because producers may be waiting for a lower
    /// value.
    /// </summary>
    [Theory]
    [InlineData(1, 2, 1, true)]
    [InlineData(2, 1, 1, true)]
    [InlineData(2, 1, 3, false)]
    public void Min_isr_change_waits_while_a_partition_has_no_in_sync_replica(
        int oldMinIsr,
        int newMinIsr,
        int replicas,
        bool expectsWait
    ) =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(oldMinIsr));
            await CreateTopicAsync(replicas);
            await _fixture.Platform.DeletePodAsync("orders-brokers-2");
            var (start, writeTimes) = (_fixture.Platform.Clock.Elapsed, new List<TimeSpan>());
            void RecordWrite(string write)
            {
                if (write.StartsWith("alter-settings", StringComparison.Ordinal))
                    writeTimes.Add(_fixture.Platform.Clock.Elapsed - start);
            }

            Assert.IsType<Outcome.Applied>(
                await _fixture.ApplyAsync(
                    Cluster(newMinIsr),
                    kafka: new InterceptingKafka(_fixture.Platform.Kafka, RecordWrite)
                )
            );

            // A pod takes 10 s to start.
            Assert.Equal(expectsWait, Assert.Single(writeTimes) >= TimeSpan.FromSeconds(10));
            Assert.Equal(
                expectsWait,
                _fixture.StatusMessages.Exists(line =>
                    line.EndsWith(
                        $"waiting for orders-brokers-2 to be ready, and for {WaitReason}",
                        StringComparison.Ordinal
                    )
                )
            );
            var topic = (await _fixture.Platform.Orders.DescribeTopicsAsync(null, default))["orders.v1"];
            Assert.All(topic.Partitions, partition => Assert.NotNull(partition.Leader));
        });

    [Fact]
    public void Timeout_message_names_the_partition_that_blocks_the_min_isr_change() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(2));
            await CreateTopicAsync(replicas: 1);
            await _fixture.Platform.DeletePodAsync("orders-brokers-2");
            // A manual change skips the wait that the worker performs, so the partition permanently loses its leader.
            await _fixture.Platform.Orders.AlterTopicConfigAsync(
                "orders.v1",
                new Dictionary<string, string?> { ["min.insync.replicas"] = "1" },
                default
            );

            var failed = Assert.IsType<Outcome.Failed>(await _fixture.ApplyAsync(Cluster(1)));

            Assert.Equal($"no progress for 00:01:00 while waiting for {WaitReason}", failed.Message);
        });

    /// <summary>Pending restarts can stay paused for days.</summary>
    [Fact]
    public void Min_isr_changes_once_replicas_are_in_sync_even_if_restarts_are_paused() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(2));
            await CreateTopicAsync(replicas: 1);
            await _fixture.PauseAsync("true");
            await _fixture.Platform.DeletePodAsync("orders-brokers-2");

            var change = _fixture.ApplyAsync(
                RollingRestartFixture.Cluster("better", config: """{"min.insync.replicas": 1}""")
            );
            await _fixture.Platform.WaitAsync(40);

            Assert.Equal("1", _fixture.Platform.OrdersCluster.SettingsOf(0)["min.insync.replicas"].ClusterWide);
            Assert.Contains(_fixture.StatusMessages, line =>
                line.EndsWith($", and for {WaitReason}", StringComparison.Ordinal)
            );
            Assert.DoesNotContain(WaitReason, _fixture.StatusMessages[^1], StringComparison.Ordinal);
            await _fixture.PauseAsync("over");
            Assert.IsType<Outcome.Applied>(await change);
        });

    [Fact]
    public void Timeout_message_explains_why_the_in_sync_replicas_are_unknown() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(2));

            var failed = Assert.IsType<Outcome.Failed>(
                await _fixture.ApplyAsync(Cluster(1), kafka: HealthUnavailableKafka())
            );

            Assert.Equal(
                "no progress for 00:01:00 while waiting for Kafka to report which replicas are in sync "
                    + "(broker 0 did not answer)",
                failed.Message
            );
        });

    /// <summary>Creates a topic with three partitions. The last broker leads the last partition.</summary>
    private Task CreateTopicAsync(int replicas) =>
        _fixture.Platform.Orders.CreateTopicAsync("orders.v1", 3, replicas, new Dictionary<string, string>(), default);

    private static DesiredResource Cluster(int minIsr) =>
        RollingRestartFixture.Cluster("good", config: $$"""{"min.insync.replicas": {{minIsr}} }""");

    /// <summary>Wraps Kafka clusters so that every health query fails.</summary>
    private FailingKafka HealthUnavailableKafka() =>
        new(_fixture.Platform.Kafka, call =>
            call.Operation == nameof(IKafkaAdmin.DescribeHealthAsync)
                ? new ServerApiException(isRejection: false, "broker 0 did not answer")
                : null
        );
}
