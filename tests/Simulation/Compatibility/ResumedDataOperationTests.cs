using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;
using GitOpsKafka.Worker.Migrations.Groups;

namespace GitOpsKafka.Tests.Simulation.Compatibility;

/// <summary>The current code honors the resets of an earlier release, and asks again for its deletions.</summary>
public sealed class ResumedDataOperationTests
{
    private const string Spec = "brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}";
    private const string Topic = "carts";
    private const string Week = "604800000";
    private const string Day = "86400000";

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Delayed_deletion_needs_an_approval(string release) =>
        new InterruptedOperation(
            "delayed-deletion",
            $"{Spec}, deletionDelay: 10m",
            async cluster =>
            {
                await CommitAsync(cluster, TopicManifest(Week));
                await CommitAsync(cluster, "");
                await cluster.WaitAsync(minutes: 4);
            },
            async cluster =>
            {
                await cluster.WaitAsync(minutes: 15);
                Assert.NotNull(cluster.Kafka.Topics.Find(Topic));

                await SimulatedApprover.ApproveAsync(
                    cluster.Kubernetes,
                    ResourceKey.Of("KafkaTopic", "streaming", Topic)
                );
                // The deadline of 0.2.0 is kept, and has passed. An earlier release has not recorded its delay.
                await cluster.WaitAsync(minutes: release == "523cb95e" ? 3 : 12);
                Assert.Null(cluster.Kafka.Topics.Find(Topic));
            }
        ).AssertResumes(release);

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Waiting_reset_runs_once_and_an_applied_reset_never_again(string release) =>
        new InterruptedOperation(
            "offset-resets",
            Spec,
            async cluster =>
            {
                Consume(cluster, "waiting", 50);
                cluster.Kafka.SetGroup(new SimulatedGroup("waiting", []));
                await CommitAsync(cluster, GroupManifest("applied") + GroupManifest("waiting"));
                Assert.Equal((0, 50), OffsetsOf(cluster));
                Consume(cluster, "applied", 70);
            },
            async cluster =>
            {
                cluster.Kafka.SetGroup(new SimulatedGroup("waiting", []));
                await cluster.WaitAsync(minutes: 2);
                Assert.Equal((70, 50), OffsetsOf(cluster));
                Assert.DoesNotContain(cluster.All(ResourceType.ConfigMaps), ResetLedger.IsLedger);

                // A waiting reset without a record needs an approval if the check before the upgrade was skipped.
                SimulatedApprover.Reconcile(cluster.Kubernetes);
                cluster.Kafka.DeleteGroup("waiting");
                await cluster.WaitAsync(minutes: 7);
                Assert.Equal((70, 0), OffsetsOf(cluster));

                // The recreated resources have no status, so only the stored history prevents a second reset.
                Consume(cluster, "waiting", 30);
                await CommitAsync(cluster, "");
                await CommitAsync(cluster, GroupManifest("applied") + GroupManifest("waiting"));
                Assert.Equal((70, 30), OffsetsOf(cluster));
                Assert.Empty(await cluster.Platform.FindProblemsAsync());
            }
        ).AssertResumes(release);

    [Theory]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    public void Removal_of_the_former_guard_changes_no_topic(string release) =>
        new InterruptedOperation(
            "acknowledgement",
            $"{Spec}, policies: [{{name: guard, scope: All, acknowledgeDataLoss: true}}]",
            async cluster =>
            {
                await CommitAsync(cluster, TopicManifest(Week));
                await CommitAsync(cluster, TopicManifest(Day, "first"));
                await CommitAsync(cluster, TopicManifest(Week));
                await CommitAsync(cluster, TopicManifest(Day, "second"));
            },
            async cluster =>
            {
                await cluster.WaitAsync(minutes: 2);
                Assert.Contains(
                    "RevisionRejected",
                    Assert.Single(await cluster.Platform.FindProblemsAsync()),
                    StringComparison.Ordinal
                );

                var files = cluster.Platform.Environment.Repository.Files.ToImmutableSortedDictionary(
                    file => file.Key,
                    file => file.Value.Replace(", acknowledgeDataLoss: true", "", StringComparison.Ordinal)
                );
                await cluster.Platform.PushAsync(
                    new HistoryStep("Follow the changelog", files.SetItem("team.yaml", TopicManifest(Day)))
                );
                await cluster.AssertConvergesAsync();

                Assert.Equal(Day, RetentionOf(cluster));
            }
        ).AssertResumes(release);

    private static async Task CommitAsync(OperatedCluster cluster, string manifests)
    {
        var files = cluster.Platform.Environment.Repository.Files.Remove("team.yaml");
        if (manifests.Length > 0)
            files = files.Add("team.yaml", manifests);
        await cluster.Platform.PushAsync(new HistoryStep("Edit the team's resources", files));
        await cluster.WaitAsync(minutes: 1);
    }

    private static void Consume(OperatedCluster cluster, string group, long offset) =>
        Assert.True(
            cluster.Kafka.Groups.TrySetOffsets(
                group,
                new Dictionary<PartitionId, StoredOffset> { [new("clicks", 0)] = new(offset, null) }
            )
        );

    private static (long Applied, long Waiting) OffsetsOf(OperatedCluster cluster)
    {
        var offsets = cluster.Kafka.Topics.Find("clicks")!.Partitions[0].Records.Committed;
        return (offsets["applied"], offsets["waiting"]);
    }

    private static string RetentionOf(OperatedCluster cluster) =>
        cluster.Kafka.Topics.Find(Topic)!.Config["retention.ms"];

    private static string TopicManifest(string retention, string? acknowledgement = null) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata:
              name: {{Topic}}
              namespace: streaming
              annotations: { {{(
                acknowledgement is null ? "" : $"gitopskafka.io/acknowledge-data-loss: {acknowledgement}"
            )}} }
            spec:
              clusterRef: {name: orders}
              partitions: 1
              replicationFactor: 3
              config: {retention.ms: {{retention}} }
            """;

    private static string GroupManifest(string name) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaGroup
            metadata: {name: {{name}}, namespace: streaming}
            spec:
              clusterRef: {name: orders}
              offsetReset: {id: replay, until: '2026-01-31', topics: [{name: clicks, to: earliest}]}

            """;
}
