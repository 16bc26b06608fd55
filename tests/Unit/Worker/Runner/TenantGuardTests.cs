using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Users;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.DependencyInjection;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>Sends requests straight to a worker, as if neither the webhook nor the planner had checked them.</summary>
public sealed class TenantGuardTests
{
    private const string Grant = """{"namespaces":["shop"],"topicPrefixes":["shop."],"userPrefixes":["shop-"]}""";

    private static readonly DesiredResource Carts = Resource(
        "KafkaTopic",
        "shop.carts",
        """ "partitions":1,"replicationFactor":1 """
    );

    private static readonly DesiredResource Web = User("shop-web", "shop.carts");

    private readonly SimulatedPlatform _platform = new();

    [Theory]
    [InlineData("payments", "shop.carts")]
    [InlineData("shop-admin", "shop.carts")]
    [InlineData("shop-web", "payments")]
    public void User_outside_the_grant_gets_no_credential_and_no_acl(string name, string topic) =>
        Run(async worker =>
        {
            var user = User(name, topic);

            var outcome = await worker.ApplyAsync(ChangeRequests.Of(user), user);

            Assert.Equal("NotGranted", Assert.IsType<Outcome.Failed>(outcome).Reason);
            Assert.Empty(await _platform.Orders.DescribeUsersAsync(null, default));
            Assert.Null(await _platform.Api.GetAsync(new ObjectKey(ResourceType.Secrets, "shop", name), default));
        });

    [Theory]
    [InlineData("shop-ops", false)]
    [InlineData("shop-ops", true)]
    [InlineData("shop-web", false)]
    [InlineData("shop-web", true)]
    public void Graceful_rotation_takes_no_name_of_a_super_user_or_of_another_namespace(
        string name,
        bool isOnlyInStatus
    ) =>
        Run(async worker =>
        {
            await _platform.ApplyAsync(
                Of(
                    ResourceKinds.Users,
                    """{"metadata": {"name": "audit", "namespace": "streaming"}, "spec": {"clusterRef": {"name": "orders"}, "userName": "shop-web_alt"} }"""
                )
            );
            await _platform.WaitAsync(1);
            var user = User(name, "shop.carts");
            Assert.IsType<Outcome.Applied>(await worker.ApplyAsync(ChangeRequests.Of(user), user));
            if (isOnlyInStatus)
            {
                var status = $$"""{"credentials": {"userNames": ["{{name}}_alt"]} }""";
                await _platform.Api.SetStatusAsync(user.Manifest.Key, status, "kubectl");
            }

            var rotation = isOnlyInStatus ? "" : ""","rotation":{}""";
            user = Resource("KafkaUser", name, $$""" "authentication":{"type":"scram-sha-512"{{rotation}} } """);
            var outcome = await worker.ApplyAsync(ChangeRequests.Of(user), user);

            Assert.Matches("NotGranted|OwnedByAnotherNamespace", Assert.IsType<Outcome.Failed>(outcome).Reason);
            Assert.Equal([name], (await _platform.Orders.DescribeUsersAsync(null, default)).Keys);
        });

    [Fact]
    public void Topic_that_stays_in_Kafka_counts_toward_the_partition_limit() =>
        Run(async worker =>
        {
            await ShareAsync("""{"namespaces":["shop"],"topicPrefixes":["shop."],"maxPartitions":5}""");
            foreach (var name in new[] { "payments", "shop.audit" })
                await _platform.Orders.CreateTopicAsync(name, 9, 1, new Dictionary<string, string>(), default);
            await _platform.ApplyAsync(Topic("shop.audit", partitions: 9));
            await _platform.WaitAsync(1);
            Assert.IsType<Outcome.Applied>(await ApplyAsync("shop.old", partitions: 4));
            await _platform.Api.DeleteAsync(new ObjectKey(Topics, "shop", "shop.old"), null, default);
            await _platform.WaitAsync(1);

            Assert.Equal(
                "NotGranted",
                Assert.IsType<Outcome.Failed>(await ApplyAsync("shop.new", partitions: 2)).Reason
            );
            Assert.IsType<Outcome.Applied>(await ApplyAsync("shop.new", partitions: 1));
            Assert.Equal(
                "NotGranted",
                Assert.IsType<Outcome.Failed>(await ApplyAsync("shop.new", partitions: 2)).Reason
            );
            Assert.Single((await _platform.Orders.DescribeTopicsAsync(null, default))["shop.new"].Partitions);

            await _platform.Orders.DeleteTopicAsync("shop.old", default);
            Assert.IsType<Outcome.Applied>(await ApplyAsync("shop.new", partitions: 5));

            Task<Outcome> ApplyAsync(string name, int partitions)
            {
                var topic = Resource("KafkaTopic", name, $""" "partitions":{partitions},"replicationFactor":1 """);
                return worker.ApplyAsync(ChangeRequests.Of(topic), topic);
            }
        });

    [Fact]
    public void Cluster_in_a_namespace_that_is_not_watched_counts_as_missing() =>
        Run(
            async worker =>
            {
                var outcome = await worker.ApplyAsync(ChangeRequests.Of(Carts), Carts);

                Assert.Equal("ClusterNotFound", Assert.IsType<Outcome.Failed>(outcome).Reason);
                Assert.Empty(await _platform.Orders.DescribeTopicsAsync(null, default));
            },
            watched: "shop"
        );

    [Fact]
    public void Deletion_that_was_requested_before_the_revocation_keeps_the_topic() =>
        Run(async worker =>
        {
            Assert.IsType<Outcome.Applied>(await worker.ApplyAsync(ChangeRequests.Of(Carts), Carts));
            var live = await _platform.Api.GetAsync(Carts.Manifest.Key, default);
            var change = Planner.PlanDelete(
                Carts.Key,
                World.Commit,
                UncachedObserver.ToObservedState(Carts.Manifest.Key, live)
            )!;
            await ShareAsync("");

            var outcome = await worker
                .GetRequiredService<ChangeRunner>()
                .DeleteAsync(ChangeRequests.Of(Carts, change.Id, ChangeOperation.Delete), default, default);

            Assert.Equal(
                "leave Kafka unchanged, because KafkaCluster/streaming/orders does not grant this name to namespace shop",
                Assert.IsType<Outcome.Applied>(outcome).Effects[0]
            );
            Assert.Null(await _platform.Api.GetAsync(Carts.Manifest.Key, default));
            Assert.Single(await _platform.Orders.DescribeTopicsAsync(null, default));
        });

    [Theory]
    [InlineData(Grant, "shop-web", false)]
    [InlineData("", "shop-web", true)]
    [InlineData(Grant, "payments", true)]
    public void Finalizer_removes_only_a_user_that_the_grant_covers(string grant, string nameInStatus, bool isKept) =>
        Run(async worker =>
        {
            Assert.IsType<Outcome.Applied>(await worker.ApplyAsync(ChangeRequests.Of(Web), Web));
            await _platform.Orders.SetPasswordAsync(nameInStatus, Password.Create(), 4096, default);
            await _platform.Api.SetStatusAsync(Web.Manifest.Key, $$"""{"userName": "{{nameInStatus}}"}""", "kubectl");
            await ShareAsync(grant);
            await _platform.Api.DeleteConfirmedAsync(Web.Manifest.Key);
            var terminating = (await _platform.Api.GetAsync(Web.Manifest.Key, default))!;
            using var scope = WriteScope.Begin(Web.Key);

            Assert.True(
                await worker
                    .GetRequiredService<UserRemovalLoop>()
                    .RemoveAsync(terminating, World.OrdersCluster, default)
            );

            Assert.Null(await _platform.Api.GetAsync(Web.Manifest.Key, default));
            Assert.Equal(isKept, (await _platform.Orders.DescribeUsersAsync(null, default)).ContainsKey(nameInStatus));
        });

    private static DesiredResource User(string name, string topic) =>
        Resource(
            "KafkaUser",
            name,
            $$"""
            "authentication":{"type":"scram-sha-512"},
            "acls":[{"resource":{"type":"topic","name":"{{topic}}"},"operations":["Read"]}]
            """
        );

    private static DesiredResource Resource(string kind, string name, string spec) =>
        World.Manifest(kind, name, $$""" "clusterRef":{"name":"orders","namespace":"streaming"}, {{spec}} """, "shop");

    private Task<KubeObject> ShareAsync(string tenant) =>
        _platform.ApplyAsync(
            OrdersCluster(
                $$"""
                {"version": "4.2.1", "authorization": {"type": "simple", "superUsers": ["shop-admin", "shop-ops_alt"]}, "tenants": [{{tenant}}],
                 "listeners": [{"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"} }] }
                """
            )
        );

    private void Run(Func<ServiceProvider, Task> test, string? watched = null) =>
        _platform.Run(async () =>
        {
            await ShareAsync(Grant);
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(15);
            using var stop = new CancellationTokenSource();
            var caches = _platform.CreateCaches(namespaces: watched);
            await using var worker = _platform
                .WorkerServices()
                .AddSingleton(caches)
                .AddSingleton(new ProgressDeadlineFactory(_platform.Clock, caches, new Random(1)))
                .BuildServiceProvider();
            var running = caches.RunAsync(stop.Token);
            await caches.WaitForSyncAsync(default);
            await test(worker);
            stop.Cancel();
            await running;
        });
}
