using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

public sealed class ReadyCountTests
{
    [Fact]
    public void Every_kind_is_counted_by_ready_status_including_zero_counts()
    {
        var world = new World()
            .HasUnmanaged(World.Topic("orders.v1"), Ready("True"))
            .HasUnmanaged(World.Topic("returns.v1"), Ready("False"))
            .HasUnmanaged(World.Topic("sales.v1"), Ready("Unknown"))
            .HasUnmanaged(World.Topic("stock.v1"), json => json["status"]!.AsObject().Remove("conditions"));

        var counts = ReadyCount.Of(world.Observed);

        Assert.Equal(
            ["true 1", "false 1", "unknown 2"],
            counts.Where(count => count.Kind == KafkaTopic.KindName).Select(count => $"{count.Ready} {count.Count}")
        );
        Assert.Equal(3 * ResourceKinds.All.Length, counts.Length);
    }

    private static Action<JsonObject> Ready(string status) =>
        json =>
            json["status"]!["conditions"] = new JsonArray(new JsonObject { ["type"] = "Ready", ["status"] = status });
}
