using GitOpsKafka.Worker;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker;

public sealed class MessageDeduplicatorTests
{
    [Fact]
    public void Message_is_suppressed_for_an_hour_unless_it_or_the_object_changes_or_the_wait_ends()
    {
        var clock = new FakeTimeProvider();
        var deduplicator = new MessageDeduplicator(clock);

        Assert.True(deduplicator.IsNew(Pod("one"), "no rack"));
        Assert.False(deduplicator.IsNew(Pod("one"), "no rack"));
        Assert.True(deduplicator.IsNew(Pod("one"), "no address"));
        Assert.True(deduplicator.IsNew(Pod("two"), "no address"));
        deduplicator.Clear(Pod("two"));
        Assert.True(deduplicator.IsNew(Pod("two"), "no address"));
        clock.Advance(TimeSpan.FromMinutes(59));
        Assert.False(deduplicator.IsNew(Pod("two"), "no address"));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.True(deduplicator.IsNew(Pod("two"), "no address"));
    }

    private static KubeObject Pod(string uid) =>
        KubeObject.Of(
            ResourceType.Pods,
            new JsonObject
            {
                ["metadata"] = new JsonObject
                {
                    ["name"] = "orders-brokers-0",
                    ["namespace"] = "streaming",
                    ["uid"] = uid,
                },
            }
        );
}
