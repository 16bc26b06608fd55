using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

public sealed class TopicStatusTests
{
    [Fact]
    public void Topic_without_its_cluster_waits_and_is_not_stalled()
    {
        var status = StatusWithoutCluster(new World().Has(World.Topic(), json => json["metadata"]!["generation"] = 4))!;

        Assert.Equal(
            ["Ready False ClusterNotFound", "Reconciling True ClusterNotFound"],
            status.Conditions.Select(condition => $"{condition.Type} {condition.Status} {condition.Reason}")
        );
        Assert.Contains("KafkaCluster/streaming/orders", status.Conditions[0].Message, StringComparison.Ordinal);
        Assert.Equal(4, status.ObservedGeneration);
    }

    [Fact]
    public void Terminating_cluster_counts_as_missing() =>
        Assert.NotNull(StatusWithoutCluster(new World().Has(World.Topic()).Has(World.Cluster(), Terminating)));

    [Fact]
    public void Topic_of_an_existing_cluster_gets_no_missing_cluster_status() =>
        Assert.Null(StatusWithoutCluster(new World().Has(World.Topic()).Has(World.Cluster())));

    [Fact]
    public void Topic_applied_with_kubectl_reports_a_missing_cluster_once_it_is_adopted()
    {
        var world = new World().HasUnmanaged(World.Topic());
        Assert.Null(StatusWithoutCluster(world));

        Assert.NotNull(StatusWithoutCluster(world.MarkAdopted(World.OrdersTopic)));
    }

    [Fact]
    public void Terminating_topic_gets_no_missing_cluster_status() =>
        Assert.Null(StatusWithoutCluster(new World().Has(World.Topic(), Terminating)));

    [Theory]
    [InlineData("Observed", false)]
    [InlineData("TopicReady", true)]
    public void Wait_does_not_turn_an_observed_topic_into_an_adopted_one(string reason, bool isAdopted)
    {
        var previous = $$"""
            {"partitions": 3, "conditions": [{"type": "Ready", "status": "True", "reason": "{{reason}}",
            "message": "", "lastTransitionTime": "2026-02-01T00:00:00Z"}]}
            """;
        var world = new World().Has(World.Topic(), json => json["status"] = JsonNode.Parse(previous));
        var live = world.Observed.Find(World.Topic().Manifest.Key)!;

        var status = TopicStatus.Of(live, null, new Health.Retrying("KafkaUnreachable", ""), DateTimeOffset.UnixEpoch);

        IServerObject topic = (KafkaTopic)World.Topic().Value with { Status = status };
        Assert.Equal((isAdopted, 3), (topic.AdoptedName is not null, status.Partitions));
        Assert.Equal(
            isAdopted ? null : "False",
            status.Conditions.FirstOrDefault(found => found.Type == "Adopted")?.Status
        );
    }

    private static void Terminating(JsonObject json) => json["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z";

    private static KafkaTopicStatus? StatusWithoutCluster(World world)
    {
        var live = world.Observed.Find(World.Topic().Manifest.Key)!;
        return MissingParent.HealthOfReadable(live, world.Observed) is { } health
            ? TopicStatus.Of(live, view: null, health, DateTimeOffset.UnixEpoch)
            : null;
    }
}
