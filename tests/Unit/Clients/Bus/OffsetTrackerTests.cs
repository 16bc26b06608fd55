using CsCheck;
using GitOpsKafka.Clients.Bus.Delivering;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class OffsetTrackerTests
{
    [Fact]
    public void Low_water_mark_is_the_lowest_incomplete_offset() =>
        Gen.Select(Gen.Int[1, 3].Array[1, 30], Gen.Int.Array[0, 60])
            .Sample(
                (steps, choices) =>
                {
                    var tracker = new OffsetTracker();
                    var offset = 100L;
                    var accepted = steps.Select(step => offset += step).ToList();
                    accepted.ForEach(acceptedOffset => Assert.True(tracker.Accept(acceptedOffset)));
                    var pending = accepted.ToList();
                    foreach (var choice in choices)
                    {
                        if (pending.Count > 0)
                        {
                            var completed = pending[(choice & int.MaxValue) % pending.Count];
                            pending.Remove(completed);
                            tracker.Complete(completed);
                        }

                        Assert.Equal(pending.Count > 0 ? pending[0] : accepted[^1] + 1, tracker.LowWaterMark);
                        Assert.Equal(pending.Count, tracker.OpenCount);
                    }
                }
            );

    [Fact]
    public void Low_water_mark_never_decreases() =>
        Gen.Int[0, 19]
            .Array[0, 40]
            .Sample(order =>
            {
                var tracker = new OffsetTracker();
                var (next, mark) = (0L, 0L);
                foreach (var choice in order)
                {
                    if (choice % 2 == 0)
                        tracker.Accept(next++);
                    else
                        tracker.Complete(choice / 2);
                    Assert.True((tracker.LowWaterMark ?? 0) >= mark);
                    mark = tracker.LowWaterMark ?? 0;
                }
            });

    [Fact]
    public void Low_water_mark_is_null_before_the_first_event() => Assert.Null(new OffsetTracker().LowWaterMark);

    [Fact]
    public void Repeated_offset_is_not_accepted()
    {
        var tracker = new OffsetTracker();

        Assert.True(tracker.Accept(5));
        tracker.Complete(5);

        Assert.False(tracker.Accept(5));
        Assert.Equal(6, tracker.LowWaterMark);
    }
}
