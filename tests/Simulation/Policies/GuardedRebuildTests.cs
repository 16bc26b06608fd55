using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;
using static GitOpsKafka.Tests.Simulation.Generated.Crashes.WrittenWorkloads;

namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>A rebuild creates resources from the newest commit, which the guard against data loss may have blocked.</summary>
public sealed class GuardedRebuildTests
{
    private const string Guard = """{"spec": {"policies": [{"name": "guard", "acknowledgeDataLoss": true}]}}""";

    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "orders.v1");

    [Fact]
    public void New_cluster_on_a_restored_PVC_needs_an_acknowledgement() =>
        SimulatedPlatform.Run(seed: 1, async platform =>
        {
            await platform.CreateAsync(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-0-orders-brokers-0, namespace: streaming}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
                """
            );
            var guarded = Patch(Baselines.Get("single-node").Manifests.Without(Topic), Cluster, Guard);

            await platform.PushAsync(new HistoryStep("Install", guarded.ToFiles()));
            await platform.WaitAsync(TimeSpan.FromMinutes(2));

            Assert.Null(platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(Cluster)));
            Assert.Contains(platform.Events, found =>
                found is PlatformEvent.ChangeFailed { Reason: "DataLossNotAcknowledged" }
            );
            return true;
        });

    [Theory]
    [InlineData("backup", "KafkaBackup/streaming/nightly", """{"retention": "1d"}""", false)]
    [InlineData("backup", "KafkaBackup/streaming/nightly", """{"retention": "1d"}""", true)]
    [InlineData("single-node", "KafkaCluster/streaming/orders", """{"config": {"log.retention.ms": 60000}}""", false)]
    [InlineData("single-node", "KafkaCluster/streaming/orders", """{"config": {"log.retention.ms": 60000}}""", true)]
    public void Blocked_loss_needs_a_new_value_after_a_rebuild(
        string baseline,
        string name,
        string spec,
        bool hasOldValue
    ) => SimulatedPlatform.Run(seed: 1, async platform =>
        {
            var key = ResourceKey.Parse(name);
            var guarded = Patch(Baselines.Get(baseline).Manifests.Without(Topic), Cluster, Guard);
            guarded = hasOldValue ? Acknowledge(guarded, "cleanup") : guarded;
            var cut = Patch(guarded, key, $$"""{"spec": {{spec}} }""");
            await platform.CreateAsync(Prerequisites.For([new HistoryStep("", guarded.ToFiles())]));
            await CommitAsync(guarded);
            await CommitAsync(cut);
            Assert.Equal("DataLossNotAcknowledged", Find()?.FindTrueCondition("Blocked")?.Reason);

            await platform.CauseAsync(new Incident.ResourceAnnotated(key, MetadataKeys.AcknowledgeDataLoss, "delete"));
            platform.Kill("reconciler");
            platform.Kill("worker");
            await platform.CauseAsync(new Incident.ResourceDeleted(key));
            await platform.WaitAsync(TimeSpan.FromMinutes(10));

            Assert.Null(Find());
            Assert.Contains(platform.Events.TakeLast(20), found =>
                found
                    is PlatformEvent.ChangeBlocked
                        {
                            Reason.Code: "DataLossNotAcknowledged",
                            Operation: ChangeOperation.Create
                        }
                        or PlatformEvent.ChangeFailed { Reason: "DataLossNotAcknowledged" }
            );

            await CommitAsync(Acknowledge(cut, "after the rebuild"));
            Assert.NotNull(Find());
            return true;

            KubeObject? Find() => platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(key))?.Object;

            ManifestSet Acknowledge(ManifestSet manifests, string value) =>
                Patch(
                    manifests,
                    key,
                    $$"""{"metadata": {"annotations": {"{{MetadataKeys.AcknowledgeDataLoss}}": "{{value}}"} } }"""
                );

            async Task CommitAsync(ManifestSet manifests)
            {
                await platform.PushAsync(new HistoryStep("Edit", manifests.ToFiles()));
                await platform.WaitAsync(TimeSpan.FromMinutes(4));
            }
        });
}
