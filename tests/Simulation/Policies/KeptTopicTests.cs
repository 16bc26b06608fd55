using GitOpsKafka.Tests.Simulation.Groups;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>Tests a budget of 5 GiB, of which the topic shop.carts takes 4 GiB for as long as Kafka has it.</summary>
public sealed class KeptTopicTests
{
    private const string Carts = "shop.carts";
    private const string Orders = "shop.orders";

    [Fact]
    public void Topic_counts_until_it_is_deleted_in_Kafka() => RunWithCarts("Tenant", async platform =>
        {
            await DeleteAsync(platform, Carts);

            var status = await ApplyAsync(platform, TopicOf(Orders, 2));
            await ApplyAsync(platform, TopicOf("shop.prices", 1));
            await ApplyAsync(platform, TopicOf("web.visits", 5));

            Assert.Equal("shop.carts:4 shop.prices:1 web.visits:5", InKafka(platform));
            Assert.Contains("without a matching KafkaTopic: shop.carts (4", status, StringComparison.Ordinal);
            Assert.Contains("deletionPolicy: Delete", status, StringComparison.Ordinal);

            platform.Kafka.Topics.Delete(Carts);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(15));

            Assert.Equal("shop.orders:2 shop.prices:1 web.visits:5", InKafka(platform));
        });

    [Fact]
    public void Adopted_topic_counts_once_and_can_be_deleted() => RunWithCarts("Tenant", async platform =>
        {
            await DeleteAsync(platform, Carts);
            var adopted = TopicOf(Carts, 4);
            adopted["spec"]!["deletionPolicy"] = "Delete";

            await ApplyAsync(platform, adopted);
            await ApplyAsync(platform, TopicOf(Orders, 1));
            Assert.Equal("shop.carts:4 shop.orders:1", InKafka(platform));

            await DeleteAsync(platform, Carts);
            await ApplyAsync(platform, TopicOf(Orders, 5));
            Assert.Equal("shop.orders:5", InKafka(platform));
        });

    [Fact]
    public void Existing_topic_cannot_grow_into_kept_storage() => RunWithCarts("Tenant", async platform =>
        {
            await ApplyAsync(platform, TopicOf(Orders, 1));
            await DeleteAsync(platform, Carts);

            await ApplyAsync(platform, TopicOf(Orders, 2));

            Assert.Equal("shop.carts:4 shop.orders:1", InKafka(platform));
        });

    [Theory]
    [InlineData("clusterRef")]
    [InlineData("topicName")]
    [InlineData("sourceLabel")]
    [InlineData("recreation")]
    public void Edit_does_not_release_storage(string edit) => RunWithCarts("Tenant", async platform =>
        {
            var edited = TopicOf(Carts, 1);
            switch (edit)
            {
                case "clusterRef":
                    edited["spec"]!["clusterRef"]!["name"] = "other";
                    break;
                case "topicName":
                    edited["spec"]!["topicName"] = "shop.baskets";
                    break;
                case "sourceLabel":
                    edited["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "other" };
                    break;
                default:
                    await DeleteAsync(platform, Carts);
                    break;
            }

            await ApplyAsync(platform, edited);
            await ApplyAsync(platform, TopicOf(Orders, 2));

            Assert.Equal(4, platform.Kafka.Topics.Find(Carts)!.Partitions.Length);
            Assert.Null(platform.Kafka.Topics.Find(Orders));
        });

    [Fact]
    public void Shared_budget_names_no_topic_of_another_tenant() => RunWithCarts("All", async platform =>
        {
            await DeleteAsync(platform, Carts);

            var status = await ApplyAsync(platform, TopicOf("web.visits", 2));

            Assert.Equal("shop.carts:4", InKafka(platform));
            Assert.Contains("PolicyViolated", status, StringComparison.Ordinal);
            Assert.DoesNotContain(Carts, status, StringComparison.Ordinal);
        });

    [Theory]
    [InlineData(20, 1)]
    [InlineData(60, 2)]
    public void Kept_topic_that_is_smaller_than_its_reservation_is_listed_again(int seconds, int topics)
    {
        var race = new BudgetRace(seed: 1)
        {
            DeletesFirstRacer = true,
            PauseSeconds = 120,
            GrowthSeconds = seconds,
        };

        Assert.Equal(topics, race.Run(crashPoint: null).Created.Count);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(120)]
    public void Topic_counts_if_its_resource_is_deleted_before_Kafka_lists_it(int seconds)
    {
        var race = new BudgetRace(seed: 1) { DeletesFirstRacer = true, PauseSeconds = seconds }.Run(crashPoint: null);

        Assert.Empty(race.Applied);
        Assert.Equal(Carts, Assert.Single(race.Created));
    }

    private static void RunWithCarts(string scope, Func<GroupPlatform, Task> scenario) =>
        Run(async platform =>
        {
            platform.ClusterSpec =
                "allowDeletion: true, "
                + "tenants: [{namespaces: [shop], topicPrefixes: [shop.]}, {namespaces: [web], topicPrefixes: [web.]}],"
                + $" policies: [{{name: disks, scope: {scope}, topics: {{storageBudget: 5Gi}} }}]";
            await platform.CommitAsync(null);
            var api = platform.Platform.Environment.Kubernetes;
            api.Writer.RequiresNamespaces = false;
            api.UseAdmission(null);
            await ApplyAsync(platform, TopicOf(Carts, 4));
            await scenario(platform);
        });

    /// <summary>Lists the tenants' topics with their partitions.</summary>
    private static string InKafka(GroupPlatform platform) =>
        string.Join(
            ' ',
            platform
                .Kafka.Topics.All.Where(topic => topic.Name.Split('.')[0] is "shop" or "web")
                .Select(topic => $"{topic.Name}:{topic.Partitions.Length}")
                .Order(StringComparer.Ordinal)
        );

    /// <returns>The status of the resource afterward.</returns>
    private static async Task<string?> ApplyAsync(GroupPlatform platform, JsonObject manifest)
    {
        var api = platform.Platform.Environment.Kubernetes;
        var live = await api.ApplyAsync(ToObject(manifest), new ApplyOptions("kubectl"), default);
        await platform.Platform.WaitAsync(TimeSpan.FromMinutes(3));
        return (await api.GetAsync(live.Key, default))?.At("status")?.GetRawText();
    }

    private static async Task DeleteAsync(GroupPlatform platform, string name)
    {
        var api = platform.Platform.Environment.Kubernetes;
        var live = (await api.GetAsync(ToObject(TopicOf(name, 1)).Key, default))!;
        await api.DeleteAsync(live.Key, live.Uid, default);
        await platform.Platform.WaitAsync(TimeSpan.FromMinutes(3));
    }

    /// <summary>Each partition reserves 1 GiB. The name starts with the namespace.</summary>
    private static JsonObject TopicOf(string name, int partitions) =>
        JsonNode
            .Parse(
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
                 "metadata": {"name": "{{name}}", "namespace": "{{name.Split('.')[0]}}"},
                 "spec": {"clusterRef": {"kind": "ExternalKafkaCluster", "name": "legacy", "namespace": "streaming"},
                   "partitions": {{partitions}}, "replicationFactor": 1,
                   "config": {"retention.bytes": "536870912", "segment.bytes": "536870912", "cleanup.policy": "delete"}
                 } }
                """
            )!
            .AsObject();

    private static KubeObject ToObject(JsonObject manifest) =>
        KubeObject.Of(ResourceKinds.Get("KafkaTopic").Type, manifest);
}
