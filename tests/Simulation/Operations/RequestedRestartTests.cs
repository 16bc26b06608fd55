using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class RequestedRestartTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}";

    [Theory]
    [SoakData("brokers-0")]
    [InlineData("brokers-0 brokers-1 brokers-2")]
    public void Repeated_request_is_one_new_change_that_starts_promptly(string names) =>
        OperatedCluster.Run("brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}", async cluster =>
        {
            for (var round = 0; round < 3; round++)
            {
                var earlier = RequestIds();
                var pods = names.Split(' ').Select(name => cluster.Pod(name)!).ToList();
                foreach (var pod in pods)
                {
                    var annotations = new JsonObject { ["gitopskafka.io/restart-for"] = "fix" };
                    var patch = pod.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations });
                    await cluster.Kubernetes.ApplyAsync(patch, new ApplyOptions("kubectl-annotate"), default);
                }

                await cluster.WaitUntilAsync(() => pods.Exists(IsGone), minutes: 1);
                await cluster.WaitUntilAsync(() => pods.TrueForAll(IsGone));
                await cluster.WaitAsync(minutes: 1);

                Assert.DoesNotContain(Assert.Single(RequestIds().Skip(earlier.Count)), earlier);
            }

            bool IsGone(KubeObject pod) => cluster.Find(ResourceType.Pods, pod.Key.Name)?.Uid != pod.Uid;

            List<string> RequestIds() =>
                [.. cluster.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Select(change => change.ChangeId)];
        });

    [Fact]
    public void Request_for_all_pods_is_one_rolling_restart_that_begins_with_the_controller() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var earlier = cluster.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Count();
            foreach (var name in new[] { "brokers-0", "brokers-1", "brokers-2", "controllers-0" })
                await AnnotateAsync(cluster, cluster.Pod(name)!, NodeAnnotations.RestartReason, "fix");

            await cluster.WaitUntilAsync(() =>
                RecordsOf(cluster).Count(record => record.Status.Phase == OperationPhase.Succeeded) == 4
            );
            await cluster.AssertConvergesAsync();

            var request = Assert.Single(cluster.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Skip(earlier));
            Assert.Equal(("kubectl", false), (request.Cause.Kind, request.Cause.IsHandApplied));
            Assert.Equal("kubectl-annotate", Assert.Single(request.Cause.Managers));
            var restarts = cluster.Steps.Where(step => step.Contains("because of fix", StringComparison.Ordinal));
            Assert.StartsWith("restart orders-controllers-0 ", restarts.First(), StringComparison.Ordinal);
            Assert.All(RecordsOf(cluster), record => Assert.Equal("kubectl-annotate", record.Spec.RequestedBy));
        });

    [Theory]
    [InlineData(OperationPhase.Canceled)]
    [InlineData(OperationPhase.Withdrawn)]
    public void Request_that_ends_while_it_waits_restarts_nothing(OperationPhase result) =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("brokers-0")!;
            await cluster.AnnotateAsync(MetadataKeys.Paused, "true");
            await AnnotateAsync(cluster, pod, NodeAnnotations.RestartReason, "fix");
            await cluster.WaitAsync(minutes: 1);
            var waiting = Assert.Single(RecordsOf(cluster));

            if (result == OperationPhase.Canceled)
                await AnnotateAsync(cluster, waiting.Live!, KafkaOperation.CancelAnnotation, "true");
            else
                await AnnotateAsync(cluster, pod, NodeAnnotations.RestartReason, value: null);
            await cluster.AnnotateAsync(MetadataKeys.Paused, "false");
            await cluster.WaitAsync(minutes: 2);
            await cluster.AssertConvergesAsync();

            Assert.Equal(result, Assert.Single(RecordsOf(cluster)).Status.Phase);
            Assert.Equal(pod.Uid, cluster.Pod("brokers-0")!.Uid);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Waiting_record_names_the_suspension(bool isSource) => OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("brokers-0")!;
            await cluster.SuspendAsync(isSource, isSuspended: true);
            await cluster.WaitAsync(minutes: 1);
            await AnnotateAsync(cluster, pod, NodeAnnotations.RestartReason, "fix");
            await cluster.WaitAsync(minutes: 2);

            var status = Assert.Single(RecordsOf(cluster)).Status;
            Assert.Equal("Paused", status.Reason);
            Assert.Contains("is suspended", status.Message, StringComparison.Ordinal);

            await cluster.SuspendAsync(isSource, isSuspended: false);
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-0")?.Uid != pod.Uid);
        });

    [Fact]
    public void Mark_of_the_worker_restarts_a_pod_without_a_record() => OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("brokers-0")!;
            var patch = pod.ToAnnotationPatch(NodeAnnotations.RestartReason, "fix");
            await cluster.Kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, default);

            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-0")?.Uid != pod.Uid);

            Assert.Empty(RecordsOf(cluster));
            Assert.NotEqual(
                "kubectl",
                cluster.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Last().Cause.Kind
            );
        });

    private static IEnumerable<KafkaOperation> RecordsOf(OperatedCluster cluster) =>
        cluster.All(ResourceType.KafkaOperations).Select(KafkaOperation.Read).OfType<KafkaOperation>();

    private static async Task AnnotateAsync(OperatedCluster cluster, KubeObject live, string name, string? value)
    {
        var options = ApplyOptions.CliPatch with { FieldManager = "kubectl-annotate" };
        await cluster.Kubernetes.ApplyAsync(live.ToAnnotationPatch(name, value), options, default);
    }
}
