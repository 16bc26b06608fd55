using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class ReconcilePassTests
{
    /// <summary>
    /// For example, a cluster with a thousand brokers and many listeners consists of more objects than fit in one
    /// event.
    /// </summary>
    [Fact]
    public async Task Change_that_is_too_large_for_an_event_does_not_block_other_changes()
    {
        var (time, publisher, log) = (
            new FakeTimeProvider(),
            new SizeLimitedPublisher(World.OrdersCluster),
            new MemoryLog<GitOpsKafka.Reconciler.Loop.Reconciler>()
        );
        var reconciler = new GitOpsKafka.Reconciler.Loop.Reconciler(
            publisher,
            PlanPolicy.Default,
            time,
            new RequestLog(time, TimeSpan.FromMinutes(5)),
            log
        );
        var world = new World().HasInGit(World.Cluster(), World.Topic());

        await reconciler.PassAsync(world.Revision, world.Observed, CancellationToken.None);

        Assert.Equal(
            [World.Commit.Source, World.OrdersTopic],
            publisher.Published.Select(platformEvent => platformEvent.About)
        );
        Assert.Contains(log.Lines, line =>
            line.Contains(
                "change.requested.v1 for KafkaCluster/streaming/orders because it exceeds the maximum event size",
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task Large_commit_is_published_in_batches_and_a_failed_batch_repeats_no_earlier_one()
    {
        const int BatchSize = GitOpsKafka.Reconciler.Loop.Reconciler.MaxBatchChanges;
        var time = new FakeTimeProvider();
        var publisher = new InterruptedPublisher(failingCall: 2);
        var reconciler = new GitOpsKafka.Reconciler.Loop.Reconciler(
            publisher,
            PlanPolicy.Default,
            time,
            new RequestLog(time, TimeSpan.FromMinutes(5)),
            new MemoryLog<GitOpsKafka.Reconciler.Loop.Reconciler>()
        );
        var world = new World().HasInGit([.. Enumerable.Range(0, 2 * BatchSize + 1).Select(n => World.Topic($"t{n}"))]);
        var (revision, observed) = (world.Revision, world.Observed);

        await Assert.ThrowsAsync<IOException>(() => reconciler.PassAsync(revision, observed, CancellationToken.None));
        await reconciler.PassAsync(revision, observed, CancellationToken.None);

        Assert.Equal([1 + BatchSize, BatchSize, 1], publisher.Batches.Select(batch => batch.Count));
        Assert.Equal(
            revision.Resources.Keys.Prepend(World.Commit.Source),
            publisher.Batches.SelectMany(batch => batch).Select(platformEvent => platformEvent.About)
        );
    }

    /// <summary>Fails one call and records the batches of all others.</summary>
    private sealed class InterruptedPublisher(int failingCall) : IEventPublisher
    {
        private int _calls;

        public List<IReadOnlyList<PlatformEvent>> Batches { get; } = [];

        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
        {
            if (++_calls == failingCall)
                throw new IOException("the spool is full");
            Batches.Add(events);
            return Task.CompletedTask;
        }
    }

    /// <summary>Rejects the events for one resource as too large.</summary>
    private sealed class SizeLimitedPublisher(ResourceKey oversizedResource) : IEventPublisher
    {
        public List<PlatformEvent> Published { get; } = [];

        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
        {
            if (
                events.Where(platformEvent => platformEvent.About == oversizedResource).ToList() is
                { Count: > 0 } rejected
            )
                throw new EventTooLargeException("two million bytes", rejected);
            Published.AddRange(events);
            return Task.CompletedTask;
        }
    }
}
