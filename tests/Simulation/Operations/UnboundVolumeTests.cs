using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A change meets a PVC that is missing, or that binds late or never.</summary>
[Trait("Category", "Soak")]
public sealed class UnboundVolumeTests
{
    private const string Old = "{id: 0, size: 10Gi}";
    private const string Both = $"{Old}, {{id: 1, size: 10Gi}}";

    [Fact]
    public void New_volume_that_binds_with_its_first_pod_can_be_enlarged_before_that() =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            const string Closed = ", rolling: {windows: [{days: [Sun], from: '03:00', to: '03:01'}]}";
            cluster.Platform.Environment.Nodes.RejectVolumes(pvc =>
                cluster.All(ResourceType.Pods).Any(pod => $"{pod.At("spec", "volumes")}".Contains(pvc.Key.Name))
                    ? null
                    : "waiting for first consumer"
            );
            await cluster.PushAsync(Spec($"{Old}, {{id: 1, size: 5Gi}}") + Closed);
            await cluster.WaitUntilAsync(
                () => cluster.NamesOf(ResourceType.PersistentVolumeClaims, "data-1").Length > 0,
                minutes: 2
            );

            await cluster.ApplyAsync(Spec(Both));

            Assert.All(cluster.All(ResourceType.PersistentVolumeClaims), pvc =>
                Assert.Equal("10Gi", $"{pvc.Status.Capacity}")
            );
        });

    [Fact]
    public void Rejected_PVC_of_a_detached_pod_is_created_later() =>
        OperatedCluster.Run(Spec(Both) + ", retiredBrokers: [0]", async cluster =>
        {
            var isQuotaExceeded = true;
            cluster.Platform.Environment.Nodes.RejectVolumes(pvc =>
                cluster.Find(ResourceType.PersistentVolumeClaims, pvc.Key.Name.Replace("data-0", "data-1")) is null
                    ? "persistentvolumeclaim not found"
                    : null
            );
            cluster.Platform.DecoratePorts = (_, _, ports) =>
                ports with
                {
                    Kubernetes = new StorageQuota(ports.Kubernetes, () => isQuotaExceeded),
                };
            cluster.Platform.Kill("worker");
            await cluster.PushAsync(Spec(Both, brokers: 4) + ", retiredBrokers: [0]");
            await cluster.WaitAsync(minutes: 2);
            Assert.Single(cluster.NamesOf(ResourceType.PersistentVolumeClaims, "brokers-4"));

            isQuotaExceeded = false;

            await cluster.AssertConvergesAsync();
            Assert.Equal(2, cluster.NamesOf(ResourceType.PersistentVolumeClaims, "brokers-4").Length);
        });

    [Fact]
    public void Broker_that_is_replaced_during_a_change_does_not_wait_for_its_removed_volume() =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            var pvcs = cluster.UidsOf(ResourceType.PersistentVolumeClaims);
            cluster.Platform.Environment.Nodes.RejectVolumes(pvc =>
                pvc.Key.Name.StartsWith("data-0", StringComparison.Ordinal) && !pvcs.Contains(pvc.Uid)
                    ? "pod has unbound immediate PersistentVolumeClaims"
                    : null
            );
            await cluster.PushAsync(
                Spec("{id: 1, size: 10Gi, class: fast}") + ", rebalance: {throttleBytesPerSecond: 1Mi}"
            );
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("between volumes"));

            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1");

            await cluster.AssertConvergesAsync();
            Assert.Contains(cluster.Steps, step => step.Contains("a removed volume that was never bound"));
            Assert.Empty(cluster.NamesOf(ResourceType.PersistentVolumeClaims, "data-0-orders-brokers"));
        });

    private static string Spec(string volumes, int brokers = 3) =>
        $"controllers: {{replicas: 1, storage: {{volumes: [{Old}]}}}}, "
        + $"brokers: {{replicas: {brokers}, storage: {{reclaimPolicy: Delete, volumes: [{volumes}]}}}}";

    private sealed class StorageQuota(IKubernetesApi api, Func<bool> isExceeded) : DelegatingKubernetesApi(api)
    {
        public override Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
            desired.Key.Name.StartsWith("data-1-", StringComparison.Ordinal) && isExceeded()
                ? throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "exceeded quota")
                : base.CreateAsync(desired, cancellationToken);
    }
}
