using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Tests.Simulation.Groups;

namespace GitOpsKafka.Tests.Simulation.Deletions;

public sealed class TenantDelayTests
{
    [Theory]
    [InlineData("shop", false)]
    [InlineData("streaming", true)]
    public void Delayed_deletion_names_only_the_clients_in_the_grant(string topicNamespace, bool seesAll) =>
        GroupPlatform.Run(async platform =>
        {
            var environment = platform.Platform.Environment;
            var topic = ResourceKey.Of("KafkaTopic", topicNamespace, "shop.carts");
            var users = Writer("shop", "shop-app") + Writer("streaming", "backfill-job");
            platform.ClusterSpec =
                "allowDeletion: true, deletionDelay: 1h, "
                + "tenants: [{namespaces: [shop], topicPrefixes: [shop.], groupPrefixes: [shop.], "
                + "userPrefixes: [shop-]}]";
            await platform.CommitAsync(null);
            await platform.CommitAsync(null, users + GroupPlatform.Dependent(topic, "partitions: 1"));
            platform.Kafka.SetTraffic(topic.Name, recordsPerSecond: 5, since: environment.Clock.GetUtcNow());
            platform.Kafka.SetGroup(new SimulatedGroup("shop.billing", [topic.Name]));
            platform.Kafka.SetGroup(new SimulatedGroup("web.ranking", [topic.Name]));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(1));

            await platform.PushAsync(null, users);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(3));

            var live = await environment.Kubernetes.GetAsync(ResourceKinds.ObjectOf(topic), default);
            var status = live?.At("status")?.GetRawText() ?? "";
            Assert.Contains("shop.billing", status, StringComparison.Ordinal);
            Assert.Contains("shop-app", status, StringComparison.Ordinal);
            Assert.Equal(seesAll, status.Contains("web.ranking", StringComparison.Ordinal));
            Assert.Equal(seesAll, status.Contains("backfill-job", StringComparison.Ordinal));
            Assert.Equal(!seesAll, status.Contains("outside the grant", StringComparison.Ordinal));
        });

    private static string Writer(string userNamespace, string name) =>
        GroupPlatform.Dependent(
            ResourceKey.Of("KafkaUser", userNamespace, name),
            "authentication: {type: scram-sha-512}, "
                + "acls: [{resource: {type: topic, name: shop.carts}, operations: [Write]}]"
        );
}
