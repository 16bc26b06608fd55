using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Tests.Simulation.Audit;

public sealed class RecordedWriteTests : AuditScenario
{
    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
    private static readonly ResourceKey Export = ResourceKey.Parse("KafkaConnector/streaming/export");

    [Fact]
    public void Writes_of_a_change_get_no_events_of_their_own() =>
        Platform.Run(async () =>
        {
            await CommitAsync(TopicYaml(Topic), Service(Legacy), ConnectorYaml(Export, "orders"));

            Assert.Empty(
                Describe(Topic, "write.").Concat(Describe(Cluster, "write.")).Concat(Describe(Legacy, "write."))
            );
        });

    [Fact]
    public void Automatic_restart_and_removal_of_a_connector_are_recorded() =>
        Platform.Run(async () =>
        {
            var connect = Platform.Environment.Connects.Group(Legacy);
            var service = Service(Legacy, "allowDeletion: true");
            await CommitAsync(service, ConnectorYaml(Export, "orders", "autoRestart: {}"));
            connect.FailsRestarts = true;
            connect.FailTask(Export.Name, "the database is down");
            await Platform.WaitAsync(minutes: 2);
            connect.FailsRestarts = false;
            await Platform.WaitAsync(minutes: 1);
            await CommitAsync(service);

            Assert.Equal(
                [
                    "write.started restart the failed tasks of connector export, by worker-0",
                    "write.finished restart the failed tasks of connector export: the server did not confirm it",
                    "write.finished restart the failed tasks of connector export: applied",
                    "write.started delete connector export, by worker-0",
                    "write.finished delete connector export: applied",
                ],
                Describe(Export, "write.").SkipLast(2)
            );
            Assert.StartsWith($"write.finished write {Export} to ", Describe(Export, "write.").Last());
        });

    [Fact]
    public void Removal_of_a_user_that_kubectl_deleted_is_recorded() =>
        Platform.Run(async () =>
        {
            var user = ResourceKey.Parse("KafkaUser/streaming/shop");
            await Platform.ApplyAsync(
                ResourceKinds.Get(user.Kind).Type,
                """
                {"metadata": {"name": "shop", "namespace": "streaming"},
                 "spec": {"clusterRef": {"name": "orders"}, "quotas": {"requestPercentage": 50}}}
                """
            );
            await Platform.WaitAsync(minutes: 1);

            await Platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(user), null, default);
            await Platform.WaitAsync(minutes: 1);

            Assert.Null(await Platform.FindAsync(user));
            Assert.Collection(
                Describe(user, "write.finished"),
                line => Assert.Equal("write.finished remove the quotas of user shop: applied", line),
                line => Assert.StartsWith($"write.finished write {user} to ", line)
            );
        });

    [Fact]
    public void Removal_of_a_leftover_throttle_is_recorded() =>
        Platform.Run(async () =>
        {
            var throttle = new Dictionary<string, string?> { [MoveThrottle.FollowerRate] = "1000" };
            await Platform.Environment.Kafka.For(Cluster).AlterBrokerConfigAsync(0, throttle, default);

            await Platform.WaitAsync(minutes: 11);

            var finished = Assert.Single(Describe(Cluster, "write.finished"));
            Assert.Contains($"configure broker 0: remove {MoveThrottle.FollowerRate}", finished);
        });

    [Fact]
    public void Replaced_volume_is_recorded_once() =>
        Platform.Run(async () =>
        {
            var api = Platform.Environment.Kubernetes;
            var pvc = api.Store.List(ResourceType.PersistentVolumeClaims, "streaming").Items.Single();
            await api.DeleteAsync(pvc.Key, null, default);
            await api.DeleteAsync(new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0"), null, default);

            await Platform.WaitAsync(minutes: 3);

            Assert.Equal(
                [$"disk.lost orders-brokers-0 lost its disk: PVC {pvc.Key.Name} was replaced"],
                Describe(Cluster, "disk.")
            );
        });

    private IEnumerable<string> Describe(ResourceKey key, string typePrefix) =>
        Platform
            .Events.Where(data => data.About == key)
            .Select(data => $"{EventText.ShortType(data)} {EventText.Describe(data)}")
            .Where(line => line.StartsWith(typePrefix, StringComparison.Ordinal));
}
