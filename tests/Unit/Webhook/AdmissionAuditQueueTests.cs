using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class AdmissionAuditQueueTests
{
    [Fact]
    public async Task Full_queue_drops_and_counts_events_instead_of_blocking()
    {
        var gate = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var publisher = new GatedEventPublisher(gate.Task);
        using var queue = new AdmissionAuditQueue(NullLogger<AdmissionAuditQueue>.Instance, publisher);
        await queue.StartAsync(CancellationToken.None);

        for (var number = 0; number < 2 * AdmissionAuditQueue.Capacity; number++)
            queue.Enqueue(AdmissionEvent(number));

        Assert.InRange(queue.Dropped, 1, AdmissionAuditQueue.Capacity);
        gate.SetResult();
        await queue.StopAsync(CancellationToken.None);
        Assert.Equal(2 * AdmissionAuditQueue.Capacity, publisher.Events.Count + queue.Dropped);
    }

    [Fact]
    public async Task Events_that_fail_to_publish_are_counted_as_dropped()
    {
        var publisher = new GatedEventPublisher(capacity: 0);
        using var queue = new AdmissionAuditQueue(NullLogger<AdmissionAuditQueue>.Instance, publisher);
        queue.Enqueue(AdmissionEvent(1));
        queue.Enqueue(AdmissionEvent(2));

        await queue.StartAsync(CancellationToken.None);
        await queue.StopAsync(CancellationToken.None);

        Assert.Equal((2L, 0), (queue.Dropped, publisher.Events.Count));
    }

    [Fact]
    public async Task Events_are_not_counted_as_dropped_without_a_publisher()
    {
        using var queue = new AdmissionAuditQueue(NullLogger<AdmissionAuditQueue>.Instance);
        await queue.StartAsync(CancellationToken.None);

        for (var number = 0; number < 2 * AdmissionAuditQueue.Capacity; number++)
            queue.Enqueue(AdmissionEvent(number));

        await queue.StopAsync(CancellationToken.None);
        Assert.Equal(0, queue.Dropped);
    }

    private static PlatformEvent.AdmissionReviewed AdmissionEvent(int number) =>
        new(
            $"uid-{number}",
            IsAllowed: true,
            ResourceKey.Of(KafkaTopic.KindName, "streaming", "orders"),
            "UPDATE",
            "ada",
            [],
            IsDryRun: false,
            []
        );
}
