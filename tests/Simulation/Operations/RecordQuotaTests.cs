using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A quota rejects new records, but no write of an existing one.</summary>
public sealed class RecordQuotaTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 4, {Storage}}}";

    private bool _isExceeded;

    [Fact]
    public void Replacement_that_has_its_record_does_not_wait_for_that_of_another_request() =>
        Run(async cluster =>
        {
            await cluster.CreateTopicAsync("single", partitions: 4, replicas: 1);
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("another in-sync replica of single-"));

            _isExceeded = true;
            await RequestRestartAsync(cluster, "fix");
            await cluster.Admin.DeleteTopicAsync("single", default);

            await cluster.WaitUntilAsync(() => OnlyRecordOf(cluster).Status.Phase == OperationPhase.Succeeded);
        });

    [Fact]
    public void Restart_is_withdrawn_while_another_request_has_no_record() =>
        Run(async cluster =>
        {
            var pod = cluster.Pod("brokers-0")!;
            await cluster.AnnotateAsync(MetadataKeys.Paused, "true");
            await RequestRestartAsync(cluster, "fix");
            await cluster.WaitAsync(minutes: 1);

            _isExceeded = true;
            await cluster.AnnotateAsync(MetadataKeys.Rebalance, "all");
            await RequestRestartAsync(cluster, reason: null);
            await cluster.AnnotateAsync(MetadataKeys.Paused, "false");
            await cluster.WaitAsync(minutes: 2);

            Assert.Equal(OperationPhase.Withdrawn, OnlyRecordOf(cluster).Status.Phase);
            Assert.Equal(pod.Uid, cluster.Pod("brokers-0")?.Uid);
        });

    [Fact]
    public void Restart_without_a_record_is_reported_until_it_has_one() =>
        Run(async cluster =>
        {
            var pod = cluster.Pod("brokers-0")!;
            _isExceeded = true;
            await RequestRestartAsync(cluster, "fix");
            await cluster.WaitAsync(minutes: 1);

            var condition = cluster.Live.FindCondition("RequestsHealthy");
            Assert.Equal("RequestNotRecorded", condition?.Reason);
            Assert.Contains("restart orders-brokers-0 because of fix", condition?.Message);
            Assert.Equal(pod.Uid, cluster.Pod("brokers-0")?.Uid);

            _isExceeded = false;
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-0")?.Uid != pod.Uid);

            Assert.Null(cluster.Live.FindCondition("RequestsHealthy"));
        });

    private void Run(Func<OperatedCluster, Task> scenario) => OperatedCluster.Run(Spec, async cluster =>
        {
            cluster.Platform.DecoratePorts = (_, _, ports) =>
                ports with
                {
                    Kubernetes = new RecordQuota(ports.Kubernetes, () => _isExceeded),
                };
            cluster.Platform.Kill("worker");
            await cluster.WaitAsync(minutes: 1);
            await scenario(cluster);
        });

    private static KafkaOperation OnlyRecordOf(OperatedCluster cluster) =>
        KafkaOperation.Read(Assert.Single(cluster.All(ResourceType.KafkaOperations)))!;

    private static async Task RequestRestartAsync(OperatedCluster cluster, string? reason)
    {
        var patch = cluster.Pod("brokers-0")!.ToAnnotationPatch(NodeAnnotations.RestartReason, reason);
        await cluster.Kubernetes.ApplyAsync(patch, ApplyOptions.CliPatch, default);
    }

    private sealed class RecordQuota(IKubernetesApi api, Func<bool> isExceeded) : DelegatingKubernetesApi(api)
    {
        public override Task<KubeObject> ApplyAsync(
            KubeObject desired,
            ApplyOptions options,
            CancellationToken cancellationToken
        ) =>
            desired.Key.Type == ResourceType.KafkaOperations
            && desired.ResourceVersion == Preconditions.CreateOnlyVersion
            && isExceeded()
                ? throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "exceeded quota")
                : base.ApplyAsync(desired, options, cancellationToken);
    }
}
