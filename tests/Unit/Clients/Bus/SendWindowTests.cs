using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class SendWindowTests
{
    private readonly SendWindow _window = new(partitions: 12);

    [Fact]
    public void First_event_of_a_partition_is_sent_alone_and_the_rest_follow_its_acknowledgment()
    {
        PendingEvent[] events = [Add(1, "orders"), Add(2, "orders"), Add(3, "orders")];

        Assert.Equal([events[0]], _window.TakeReady());
        Assert.Empty(_window.TakeReady());
        Assert.True(_window.Acknowledge(events[0]));
        Assert.Equal(events[1..], _window.TakeReady());
    }

    [Fact]
    public void Partition_that_was_idle_starts_with_a_single_event_again()
    {
        var first = Add(1, "orders");
        _window.TakeReady();
        Assert.False(_window.Acknowledge(first));

        var second = Add(2, "orders");
        Add(3, "orders");

        Assert.Equal([second], _window.TakeReady());
    }

    [Fact]
    public void Unacknowledged_partition_does_not_delay_the_others()
    {
        var orders = Add(1, "orders");
        Add(2, "orders");
        var payments = Add(3, "payments");

        Assert.NotEqual(_window.PartitionOf(orders), _window.PartitionOf(payments));
        Assert.Equal([orders, payments], _window.TakeReady());
    }

    private PendingEvent Add(long sequence, string key)
    {
        var pending = new PendingEvent(sequence, key, DateTimeOffset.UnixEpoch, "", ReadOnlyMemory<byte>.Empty);
        _window.Add(pending);
        return pending;
    }
}
