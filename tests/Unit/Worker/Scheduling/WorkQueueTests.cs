using System.Net;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Scheduling;

namespace GitOpsKafka.Tests.Unit.Worker.Scheduling;

public sealed class WorkQueueTests
{
    private static readonly LoopSettings Topics = new("check", ResourceKinds.Topics);
    private static readonly LoopSettings Periodic = Topics with { Interval = TimeSpan.FromSeconds(10) };

    [Theory]
    [InlineData(false, "a@3 b@3")]
    [InlineData(true, "a@2 b@2 a@3 b@3")]
    public void Only_resources_that_changed_or_whose_parent_did_are_reconciled(bool anyChange, string afterParent)
    {
        var loop = new QueueFixture(
            Topics with
            {
                ParentTrigger = anyChange ? ParentTrigger.AnyChange : ParentTrigger.Deletion,
            }
        );
        loop.Run(["a", "b", "moved"], async () =>
        {
            await loop.Platform.WaitAsync(1);
            await loop.ApplyTopicAsync("moved", cluster: "other");
            await loop.Platform.WaitAsync(1);
            await loop.ApplyAsync(ResourceKinds.Clusters, "main", "{}");
            await loop.Platform.WaitAsync(1);
            await loop.DeleteAsync(ResourceKinds.Clusters, "main");
            await loop.Platform.WaitAsync(600);

            Assert.Equal($"a@0 b@0 moved@0 moved@1 {afterParent}", string.Join(' ', loop.Calls));
        });
    }

    [Fact]
    public void Slow_object_does_not_delay_the_interval_of_another()
    {
        var loop = new QueueFixture(Periodic);
        loop.Reconcile = item => loop.WorkAsync(item.Live.Key.Name == "slow" ? 60 : 0, LoopResult.Done);
        loop.Run(["slow"], async () =>
        {
            await loop.ApplyTopicAsync("new");
            await loop.Platform.WaitAsync(35);

            Assert.Equal(["slow@0", "new@10", "new@20", "new@30"], loop.Calls);
            Assert.Equal(35, loop.Measure("longest.running"), precision: 0);
        });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Triggers_during_a_reconciliation_cause_one_more_after_it(bool areWatchEvents)
    {
        var loop = new QueueFixture(Topics);
        loop.Reconcile = _ => loop.WorkAsync(5, LoopResult.Done);
        loop.Run(["a", "b"], async () =>
        {
            for (var partitions = 2; partitions < 5; partitions++)
            {
                if (areWatchEvents)
                    await loop.ApplyTopicAsync("a", partitions: partitions);
                else
                    loop.Trigger(live => live.Key.Name == "a");
                await loop.Platform.WaitAsync(1);
            }

            await loop.Platform.WaitAsync(60);
            Assert.Equal(["a@0", "b@0", "a@5"], loop.Calls);
        });
    }

    [Fact]
    public void Continuous_changes_of_a_watched_type_do_not_extend_the_debounce()
    {
        var loop = new QueueFixture(
            Topics with
            {
                Debounce = TimeSpan.FromSeconds(3),
                Watches = type => type == ResourceKinds.Users,
            }
        );
        loop.Run(["a"], async () =>
        {
            for (var user = 0; user < 5; user++)
            {
                await loop.ApplyAsync(ResourceKinds.Users, $"user-{user}", "{}");
                await loop.Platform.WaitAsync(1);
            }

            await loop.Platform.WaitAsync(60);
            Assert.Equal(["a@3", "a@6"], loop.Calls);
        });
    }

    [Theory]
    [InlineData(false, "Failed to check KafkaTopic/streaming/broken")]
    [InlineData(true, "QueueFixture for KafkaTopic/streaming/broken failed unexpectedly")]
    public void Failure_is_retried_with_backoff_and_logged_once(bool isBug, string message)
    {
        Exception failure = isBug
            ? new InvalidOperationException()
            : new ServerApiException(isRejection: false, "no broker responded");
        var loop = new QueueFixture(Topics)
        {
            Reconcile = item => item.Live.Key.Name == "broken" ? throw failure : Task.FromResult(LoopResult.Done),
        };
        loop.Run(["broken", "good"], async () =>
        {
            await loop.Platform.WaitAsync(20);

            Assert.Equal(
                ["broken@0", "good@0", "broken@1", "broken@3", "broken@7", "broken@12", "broken@17"],
                loop.Calls
            );
            Assert.Contains(
                message,
                Assert.Single(loop.Warnings.Lines.Concat(loop.Errors.Lines)),
                StringComparison.Ordinal
            );
            Assert.Equal(6, loop.Measure("retries"));
        });
    }

    [Fact]
    public void Conflict_is_retried_without_a_warning()
    {
        var loop = new QueueFixture(Topics);
        loop.Reconcile = _ => throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", "modified");
        loop.Run(["a"], async () =>
        {
            await loop.Platform.WaitAsync(2);

            Assert.Equal(["a@0", "a@1"], loop.Calls);
            Assert.Empty(loop.Warnings.Lines.Concat(loop.Errors.Lines));
        });
    }

    [Fact]
    public void Conflict_that_persists_is_logged_once()
    {
        var loop = new QueueFixture(Topics);
        loop.Reconcile = _ => throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", "modified");
        loop.Run(["a"], async () =>
        {
            await loop.Platform.WaitAsync(40);
            Assert.Empty(loop.Warnings.Lines);

            await loop.Platform.WaitAsync(60);
            Assert.Contains(
                "Failed to check KafkaTopic/streaming/a",
                Assert.Single(loop.Warnings.Lines),
                StringComparison.Ordinal
            );
        });
    }

    [Fact]
    public void Failure_that_changes_its_object_is_repeated_at_most_once_a_second()
    {
        var loop = new QueueFixture(Topics);
        loop.Reconcile = async _ =>
        {
            await loop.ApplyTopicAsync("a", partitions: Math.Min(loop.Calls.Count + 1, 100));
            return LoopResult.Retry;
        };
        loop.Run(["a"], async () =>
        {
            await loop.Platform.WaitAsync(3);
            Assert.Equal(["a@0", "a@1", "a@2", "a@3"], loop.Calls);
        });
    }

    [Fact]
    public void Object_whose_selection_fails_does_not_stop_the_others()
    {
        var loop = new QueueFixture(Periodic)
        {
            Selection = live => live.Key.Name == "broken" ? throw new InvalidOperationException() : true,
        };
        loop.Run(["broken", "good"], async () =>
        {
            await loop.Platform.WaitAsync(10);

            Assert.Equal(["good@0", "good@10"], loop.Calls);
            Assert.Single(loop.Errors.Lines);
        });
    }

    [Fact]
    public void Recreated_object_waits_for_its_predecessor_and_gets_new_state()
    {
        var loop = new QueueFixture(Topics);
        var states = new HashSet<object>();
        loop.Reconcile = item =>
        {
            states.Add(item.State<object>());
            return loop.WorkAsync(5, LoopResult.After(TimeSpan.FromSeconds(10)));
        };
        loop.Run(["a"], async () =>
        {
            await loop.DeleteAsync(ResourceKinds.Topics, "a");
            await loop.ApplyTopicAsync("a");
            await loop.Platform.WaitAsync(22);
        });

        Assert.Equal(["a@0", "release a@5", "a@5", "a@20", "release a@25"], loop.Calls);
        Assert.Equal(2, states.Count);
    }

    [Theory]
    [InlineData(false, "a@0, release a@0, a@30")]
    [InlineData(true, "a@0, a@10, a@20, a@30")]
    public void Object_of_another_worker_is_released_until_it_returns(bool runsOnEveryWorker, string expected)
    {
        var loop = new QueueFixture(Periodic with { RunsOnEveryWorker = runsOnEveryWorker });
        loop.Run(["a"], async () =>
        {
            loop.Assignment.SetOwnsAllOutsideGroup(false);
            await loop.Platform.WaitAsync(25);
            loop.Assignment.SetOwnsAllOutsideGroup(true);
            await loop.Platform.WaitAsync(10);

            Assert.Equal(expected, string.Join(", ", loop.Calls));
        });
    }

    [Fact]
    public void Resources_of_an_unavailable_parent_try_one_at_a_time_until_one_succeeds()
    {
        var loop = new QueueFixture(Topics with { ConcurrencyPerParent = 2 });
        loop.Reconcile = item =>
            loop.WorkAsync(
                1,
                loop.Calls.Count < 4 && item.Live.Key.Name != "z" ? LoopResult.ParentUnavailable : LoopResult.Done
            );
        loop.Run(["a", "b", "c", "d"], async () =>
        {
            await loop.ApplyTopicAsync("z", cluster: "other");
            Assert.Equal(3, loop.Measure("depth"));
            await loop.Platform.WaitAsync(60);

            Assert.Equal(["a@0", "z@0", "b@3", "c@6", "d@7", "a@7", "b@8"], loop.Calls);
            Assert.Equal(0, loop.Measure("depth"));
        });
    }

    [Fact]
    public void Sequential_loop_reconciles_one_object_at_a_time_across_parents()
    {
        var loop = new QueueFixture(Topics with { IsSequential = true });
        loop.Reconcile = _ => loop.WorkAsync(1, LoopResult.Done);
        loop.Run(["a", "b", "deleted"], async () =>
        {
            await loop.ApplyTopicAsync("z", cluster: "other");
            await loop.DeleteAsync(ResourceKinds.Topics, "deleted");
            await loop.Platform.WaitAsync(60);

            Assert.Equal(["a@0", "release deleted@0", "b@1", "z@2"], loop.Calls);
        });
    }
}
