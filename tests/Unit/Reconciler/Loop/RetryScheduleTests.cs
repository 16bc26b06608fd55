using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class RetryScheduleTests
{
    private static readonly FailedAttempt Unreachable = new(
        "KafkaUnreachable",
        IsRetryPending: true,
        DateTimeOffset.UnixEpoch
    );

    private readonly FakeTimeProvider _time = new();
    private readonly DependencyStates _dependencies = new();
    private readonly RequestLog _log;
    private int _commits;

    public RetryScheduleTests() => _log = new RequestLog(_time, TimeSpan.FromMinutes(5), _dependencies);

    [Fact]
    public void One_of_many_failed_topics_is_requested_while_Kafka_is_down_and_all_others_when_it_returns()
    {
        var topics = FailedTopics(1000);
        _dependencies[World.OrdersCluster] = new DependencyState { IsDown = true };

        Assert.Single(RunPasses(topics, TimeSpan.FromMinutes(4)));

        _dependencies[World.OrdersCluster] = new DependencyState { UpSince = _time.GetTimestamp() };
        Assert.Equal(999, RunPasses(topics, TimeSpan.FromMinutes(4)).Count);
    }

    [Fact]
    public void All_failed_topics_are_requested_when_a_canary_succeeds()
    {
        var topics = FailedTopics(100);
        var canaries = RunPasses(topics, TimeSpan.FromMinutes(1));
        Assert.Equal(6, canaries.Count);

        topics.RemoveAll(topic => canaries.Contains(topic.Key));

        Assert.Equal(94, RunPass(topics).Count);
    }

    [Fact]
    public void Canary_that_fails_again_is_replaced_after_a_pause()
    {
        var topics = FailedTopics(2);
        _dependencies[World.OrdersCluster] = new DependencyState { IsDown = true };
        Assert.Equal([topics[0].Key], RunPasses(topics, TimeSpan.FromMinutes(2)));

        topics[0] = topics[0] with { Failure = Unreachable with { Since = _time.GetUtcNow() } };

        Assert.Empty(RunPass(topics));
        Assert.Equal([topics[1].Key], RunPasses(topics, TimeSpan.FromSeconds(10)));
    }

    [Fact]
    public void Each_reason_gets_a_canary()
    {
        var topics = FailedTopics(100);
        topics[^1] = topics[^1] with { Failure = Unreachable with { Reason = "ReplicasBehind" } };

        Assert.Contains(topics[^1].Key, RunPasses(topics, TimeSpan.FromSeconds(10)));
    }

    [Fact]
    public void Failure_that_an_earlier_release_reported_is_retried()
    {
        List<Change> topics = [FailedTopics(1)[0] with { Failure = Unreachable with { IsRetryPending = false } }];

        Assert.Single(RunPasses(topics, TimeSpan.FromSeconds(20)));
    }

    [Fact]
    public void Blocked_change_is_not_retried()
    {
        List<Change> topics =
        [
            FailedTopics(1)[0] with
            {
                Blocked = new BlockReason("Paused", "reconciling is paused"),
            },
        ];

        Assert.Empty(RunPasses(topics, TimeSpan.FromMinutes(4)));
    }

    [Fact]
    public void Requests_for_a_paused_rolling_restart_back_off_regardless_of_new_commits()
    {
        var restart = FailedTopics(1)[0] with { Key = World.OrdersCluster, Failure = null };

        // The requests are sent after 5, 15, 35, 75 and 155 minutes.
        Assert.Equal(5, RunPasses([restart], TimeSpan.FromHours(3)).Count);
    }

    /// <summary>Runs a pass every five seconds, and returns the resources that were requested.</summary>
    private List<ResourceKey> RunPasses(List<Change> changes, TimeSpan duration)
    {
        var requested = new List<ResourceKey>();
        for (var seconds = 0; seconds < duration.TotalSeconds; seconds += 5)
        {
            requested.AddRange(RunPass(changes));
            _time.Advance(TimeSpan.FromSeconds(5));
        }

        return requested;
    }

    /// <summary>Runs a pass for a new commit, which gives every change a new ID.</summary>
    private List<ResourceKey> RunPass(List<Change> changes)
    {
        _commits++;
        var plan = new Plan("plan", [.. changes.Select(change => change with { Id = $"{change.Key} {_commits}" })]);
        _log.Update(plan);
        var due = plan.Changes.Where(_log.IsDue).ToList();
        _log.RecordPublished(plan, due, []);
        return due.ConvertAll(change => change.Key);
    }

    private static List<Change> FailedTopics(int count) => [.. Enumerable.Range(0, count).Select(FailedTopic)];

    private static Change FailedTopic(int number)
    {
        var key = ResourceKey.Of(KafkaTopic.KindName, "streaming", $"tenant-{number:D4}");
        return new Change(
            "id",
            key,
            ChangeOperation.Update,
            new Cause.FromCommit(World.Commit),
            null,
            default,
            [],
            [],
            null
        )
        {
            IsInProgress = true,
            Failure = Unreachable,
            Dependency = World.OrdersCluster,
        };
    }
}
