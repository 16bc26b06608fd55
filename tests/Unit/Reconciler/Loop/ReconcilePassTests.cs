using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Platform.Planning;
using GitOpsKafka.Tests.Unit.Reconciler.Git;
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
