using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Moving;

public sealed class ReplicaMoverTests
{
    private static readonly KafkaPlacementView View = new(
        new KafkaView("id", 0, []),
        [],
        [],
        ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>.Empty
    );

    private static readonly MovePlan LeaderChanges = new(
        [
            .. Enumerable
                .Range(0, 4_500)
                .Select(id => new PartitionMove("orders.v1", id, [0, 1], [1, 0], 0, "broker 0 is busy")),
        ],
        []
    );

    [Fact]
    public async Task Thousands_of_leader_changes_are_one_step_split_into_several_requests()
    {
        var kafka = new ControllerFake(unreachableAfter: int.MaxValue);

        var begin = Assert.IsType<MoveStep.Begin>(await MoveAsync(kafka));

        Assert.Equal(4_500, begin.Moves.Length);
        Assert.Empty(begin.Errors);
        Assert.Equal([2_000, 2_000, 500], kafka.RequestSizes);
    }

    [Fact]
    public async Task Moves_that_had_not_started_when_Kafka_became_unreachable_are_reported_as_errors()
    {
        var begin = Assert.IsType<MoveStep.Begin>(await MoveAsync(new ControllerFake(unreachableAfter: 1)));

        Assert.Equal(Enumerable.Range(0, 2_000), begin.Moves.Select(move => move.Partition));
        Assert.Equal(Enumerable.Range(2_000, 2_500), begin.Errors.Select(error => error.Partition.Number));
        Assert.Equal("no broker answered in 15 s", begin.Errors[0].Message);
        await Assert.ThrowsAsync<ServerApiException>(() => MoveAsync(new ControllerFake(unreachableAfter: 0)));
    }

    [Fact]
    public async Task Replica_that_fits_on_no_single_volume_does_not_move()
    {
        var kafka = new ControllerFake(unreachableAfter: int.MaxValue);
        var volumes = new Observed<ImmutableArray<LogDirContents>>.Known([
            new(new LogDirView("/first", 1000, 500, IsOffline: false), []),
            new(new LogDirView("/second", 1000, 500, IsOffline: false), []),
        ]);

        var step = await new ReplicaMover(kafka, bytesPerSecond: null).TakeStepAsync(
            View with
            {
                LogDirs = View.LogDirs.Add(1, volumes),
            },
            new MovePlan([new PartitionMove("orders.v1", 0, [0], [1], 600, "broker 0 is drained")], []),
            cancelFor: null,
            default
        );

        var errors = Assert.IsType<MoveStep.Begin>(step).Errors;
        Assert.StartsWith("broker 1 has no room", Assert.Single(errors).Message, StringComparison.Ordinal);
        Assert.Empty(kafka.RequestSizes);
    }

    /// <summary>Otherwise a replica that was offline would catch up no faster than the throttle allows.</summary>
    [Fact]
    public async Task Throttle_is_removed_from_finished_topics_while_other_topics_still_move()
    {
        var kafka = new TopicAdminFake("orders.v1", "returns");
        var mover = new ReplicaMover(kafka, bytesPerSecond: 1_000_000);

        Assert.Equal(["orders.v1", "returns"], await GetThrottledTopicsAsync(kafka, mover, "orders.v1", "returns"));
        Assert.Equal(["returns"], await GetThrottledTopicsAsync(kafka, mover, "returns"));
    }

    [Fact]
    public async Task Reassignment_that_Kafka_does_not_cancel_is_an_error_and_stays_throttled()
    {
        var kafka = new TopicAdminFake("orders.v1", "returns");
        var (orders, returns) = (new PartitionId("orders.v1", 0), new PartitionId("returns", 0));

        var first = Assert.IsType<MoveStep.Cancel>(await CancelAsync(orders, returns));
        var second = Assert.IsType<MoveStep.Wait>(await CancelAsync(returns));

        Assert.Equal(orders, Assert.Single(first.Partitions));
        Assert.Equal(returns, Assert.Single(first.Errors).Partition);
        Assert.Equal(returns, Assert.Single(second.Errors).Partition);
        Assert.Equal(["returns"], kafka.ThrottledTopics);

        Task<MoveStep> CancelAsync(params PartitionId[] moving)
        {
            var view = View with
            {
                Partitions = kafka.Placements,
                Reassignments = [.. moving.Select(partition => new ReassignmentView(partition, [2, 1, 0], [2], [0]))],
            };
            var mover = new ReplicaMover(kafka, bytesPerSecond: 1_000_000);
            return mover.TakeStepAsync(view, new MovePlan([], []), new BalanceRequest([2], []), default);
        }
    }

    /// <summary>
    /// Runs one step while the given topics are being reassigned, and returns the topics that have throttled replicas.
    /// </summary>
    private static async Task<IEnumerable<string>> GetThrottledTopicsAsync(
        TopicAdminFake kafka,
        ReplicaMover mover,
        params string[] moving
    )
    {
        var view = View with
        {
            Partitions = kafka.Placements,
            Reassignments =
            [
                .. moving.Select(topic => new ReassignmentView(new PartitionId(topic, 0), [2, 1, 0], [2], [0])),
            ],
        };
        Assert.IsType<MoveStep.Wait>(await mover.TakeStepAsync(view, new MovePlan([], []), cancelFor: null, default));
        return kafka.ThrottledTopics;
    }

    /// <summary>
    /// Runs one step with a throttle limit. The mover sets no throttle when it copies no data, so the controller
    /// receives only reassignment requests.
    /// </summary>
    private static Task<MoveStep> MoveAsync(ControllerFake kafka) =>
        new ReplicaMover(kafka, bytesPerSecond: 1_000_000).TakeStepAsync(View, LeaderChanges, cancelFor: null, default);

    /// <summary>A fake controller that records reassignment requests.</summary>
    /// <param name="unreachableAfter">
    /// The number of requests that succeed before the controller becomes unreachable.
    /// </param>
    private sealed class ControllerFake(int unreachableAfter) : KafkaAdminStub
    {
        /// <summary>The number of partitions in each request.</summary>
        public List<int> RequestSizes { get; } = [];

        public override Task<ImmutableArray<PartitionError>> ReassignAsync(
            IReadOnlyCollection<PartitionPlacement> placements,
            CancellationToken cancellationToken
        )
        {
            if (RequestSizes.Count >= unreachableAfter)
                throw new ServerApiException(isRejection: false, "no broker answered in 15 s");
            RequestSizes.Add(placements.Count);
            return Task.FromResult(ImmutableArray<PartitionError>.Empty);
        }
    }

    /// <summary>
    /// A fake cluster whose topics have one partition each and whose brokers have no dynamic configuration. It cannot
    /// cancel the reassignments of the topic <c>returns</c>.
    /// </summary>
    private sealed class TopicAdminFake(params string[] topicNames) : KafkaAdminStub
    {
        private readonly SortedDictionary<string, TopicView> _topics = new(
            topicNames.ToDictionary(
                name => name,
                name => new TopicView(
                    name,
                    [new PartitionView(0, 0, [0, 1], [0, 1])],
                    ImmutableSortedDictionary<string, string>.Empty
                )
            ),
            StringComparer.Ordinal
        );

        public ImmutableArray<PartitionPlacement> Placements =>
            [.. _topics.Keys.Select(topic => new PartitionPlacement(new PartitionId(topic, 0), [0, 1]))];

        public IEnumerable<string> ThrottledTopics =>
            [.. _topics.Values.Where(topic => !topic.Config.IsEmpty).Select(topic => topic.Name)];

        public override Task<ImmutableArray<PartitionError>> CancelReassignmentsAsync(
            IReadOnlyCollection<PartitionId> partitions,
            CancellationToken cancellationToken
        ) =>
            Task.FromResult(
                partitions
                    .Where(partition => partition.Topic == "returns")
                    .Select(partition => new PartitionError(partition, 39, "it would require an unclean election"))
                    .ToImmutableArray()
            );

        public override Task<ClusterSettingsView> DescribeBrokerConfigsAsync(CancellationToken cancellationToken) =>
            Task.FromResult(
                new ClusterSettingsView(
                    "id",
                    ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>>.Empty
                )
            );

        public override Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
            IReadOnlyCollection<string>? names,
            CancellationToken cancellationToken
        ) =>
            Task.FromResult(
                _topics.Where(topic => names!.Contains(topic.Key)).ToImmutableSortedDictionary(StringComparer.Ordinal)
            );

        public override Task AlterTopicConfigAsync(
            string name,
            IReadOnlyDictionary<string, string?> changes,
            CancellationToken cancellationToken
        )
        {
            var added = changes
                .Where(change => change.Value is not null)
                .Select(change => KeyValuePair.Create(change.Key, change.Value!));
            _topics[name] = _topics[name] with
            {
                Config = _topics[name].Config.RemoveRange(changes.Keys).AddRange(added),
            };
            return Task.CompletedTask;
        }
    }
}
