using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Tests.Simulation.Compatibility;

/// <summary>
/// The current code completes the operations that an earlier release began. It restarts each pod at most once more
/// than the release would have.
/// </summary>
public sealed class ResumedNodeOperationTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Drain_empties_the_broker_before_its_removal_and_lifts_the_throttle(string release) =>
        new InterruptedOperation(
            "drain",
            Spec(brokers: 4),
            async cluster =>
            {
                await cluster.PushAsync(Spec(brokers: 3));
                await cluster.WaitUntilAsync(() => !cluster.Kafka.Placement.Moving.IsEmpty);
            },
            async cluster =>
            {
                Assert.NotEmpty(cluster.Kafka.TopicsOn(3));

                await cluster.AssertConvergesAsync();

                Assert.Empty(cluster.Kafka.TopicsOn(3));
                Assert.Null(cluster.Pod("brokers-3"));
                Assert.Null(cluster.Live.Annotation("gitopskafka.io/scaling"));
                Assert.Null(cluster.Live.At("status", "scaling"));
                AssertNoThrottle(cluster);
            }
        ).AssertResumes(release);

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Requested_drain_ends_and_its_annotation_is_removed(string release) =>
        new InterruptedOperation(
            "requested-drain",
            Spec(brokers: 4),
            async cluster =>
            {
                await cluster.AnnotateAsync("gitopskafka.io/rebalance", "drain=1");
                await cluster.WaitUntilAsync(() => !cluster.Kafka.Placement.Moving.IsEmpty);
            },
            async cluster =>
            {
                await cluster.AssertConvergesAsync();

                Assert.Empty(cluster.Kafka.TopicsOn(1));
                Assert.Null(cluster.Live.Annotation("gitopskafka.io/rebalance"));
                AssertNoThrottle(cluster);
            }
        ).AssertResumes(release);

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Upgrade_waits_for_a_replacement(string release)
    {
        var file = Path.Combine(
            Checkout.Root,
            $"tests/Unit/Compatibility/Releases/{release}/operations/replacement.json"
        );
        var objects = OperationRecording.Read(file).Objects.Select(stored => KubeObject.Of(stored.Type, stored.Json));

        Assert.Contains("replacement", Assert.Single(UpgradeCheck.Find(objects)).Description, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Volume_change_moves_every_replica_to_the_new_volume(string release) =>
        new InterruptedOperation(
            "volume-change",
            Spec(brokers: 3),
            async cluster =>
            {
                await cluster.PushAsync(Spec(brokers: 3, "storage: {volumes: [{id: 1, size: 5Gi}]}"));
                await cluster.WaitUntilAsync(() => RecordedKafka.ReplicasOf(cluster.Kafka).Any(copy => copy.IsFuture));
            },
            async cluster =>
            {
                await cluster.AssertConvergesAsync();

                Assert.Equal(0, cluster.Kafka.AbandonedReplicas);
                Assert.All(RecordedKafka.ReplicasOf(cluster.Kafka), replica => Assert.Contains("data-1", replica.Path));
                AssertNoThrottle(cluster);
            }
        ).AssertResumes(release);

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Migration_is_finalized_with_the_same_cluster_ID(string release) =>
        new InterruptedOperation(
            "migration",
            $"zookeeper: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}",
            async cluster =>
            {
                await cluster.PushAsync(
                    $"version: 3.9.2, controllers: {{replicas: 3, {Storage}}}, brokers: {{replicas: 3, {Storage}}}, "
                        + "upgrade: {migrationSoak: 1m}"
                );
                await cluster.WaitUntilAsync(() => cluster.Kafka.Brokers.Live.Any(broker => !broker.UsesZooKeeper));
            },
            async cluster =>
            {
                var id = cluster.Live.Status.ClusterId;

                await cluster.WaitUntilAsync(() => cluster.Pod("zookeeper-0") is null);
                await cluster.AssertConvergesAsync();

                Assert.Equal(id, cluster.Live.Status.ClusterId);
                Assert.Empty(cluster.Kafka.MigrationMistakes);
            }
        ).AssertResumes(release);

    private static void AssertNoThrottle(OperatedCluster cluster)
    {
        var keys = cluster
            .Kafka.Brokers.Live.SelectMany(broker => cluster.Kafka.SettingsOf(broker.Id).Keys)
            .Concat(cluster.Kafka.Topics.All.SelectMany(topic => topic.Config.Keys));
        Assert.DoesNotContain(keys, key => key.Contains("throttled") || key.Contains("bytes.per.second"));
    }

    private static string Spec(int brokers, string storage = Storage) =>
        $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: {brokers}, {storage}}}, "
        + "internalTls: true, authorization: {type: simple}, rebalance: {throttleBytesPerSecond: 1Mi}, "
        + "listeners: [{name: clients, port: 9093, tls: true, authentication: {type: scram-sha-512}}]";
}
