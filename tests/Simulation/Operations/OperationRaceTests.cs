using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A person acts between two writes of the worker.</summary>
public sealed class OperationRaceTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 4, {Storage}}}";

    [Fact]
    public void Replacement_whose_request_is_removed_during_its_checks_deletes_nothing() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var user = await RacingUser.JoinAsync(cluster.Platform);
            var (name, pvcs) = (ClusterRequest.Replace.Annotation, cluster.UidsOf(ResourceType.PersistentVolumeClaims));
            var removal = user.ActOnceAsync(
                () => PhasesOf(cluster) is ["Running"],
                () => cluster.Platform.CauseAsync(new Incident.ResourceAnnotated(OperatedCluster.Key, name, null))
            );

            await cluster.AnnotateAsync(name, "1");
            await cluster.WaitUntilAsync(() => PhasesOf(cluster) is ["Withdrawn" or "Succeeded"]);

            await removal;
            Assert.Equal(pvcs, cluster.UidsOf(ResourceType.PersistentVolumeClaims));
            Assert.Equal(["Withdrawn"], PhasesOf(cluster));
        });

    [Fact]
    public void Replacement_whose_record_is_deleted_does_not_run_again() => OperatedCluster.Run(Spec, async cluster =>
        {
            var old = cluster.UidsOf(ResourceType.PersistentVolumeClaims);
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1");
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-1")!.IsTerminating);

            var record = Assert.Single(cluster.All(ResourceType.KafkaOperations));
            await cluster.Kubernetes.DeleteAsync(record.Key, record.Uid, default);
            await cluster.WaitUntilAsync(() => PhasesOf(cluster) is ["Succeeded"]);
            await cluster.AssertConvergesAsync();

            Assert.Single(cluster.UidsOf(ResourceType.PersistentVolumeClaims).Except(old));
            Assert.Single(cluster.Platform.Writes, write =>
                write.Verb == "delete" && write.Target.Contains("/data-0-")
            );
        });

    [Fact]
    public void Request_that_is_repeated_before_the_result_of_the_first_one_runs_again() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var user = await RacingUser.JoinAsync(cluster.Platform);
            var name = ClusterRequest.Replace.Annotation;
            await cluster.AnnotateAsync(name, "1");
            var repetition = user.ActOnceAsync(
                () => cluster.Live.Annotation(name) is null,
                () =>
                {
                    user.CrashWorker();
                    return cluster.AnnotateAsync(name, "1");
                }
            );

            await cluster.WaitUntilAsync(() => PhasesOf(cluster) is ["Succeeded", "Succeeded"]);

            await repetition;
        });

    [Fact]
    public void Finalization_whose_approval_is_removed_waits_for_a_new_one() =>
        OperatedCluster.Run($"version: 4.2.1, upgrade: {{finalize: Manual}}, {Spec}", async cluster =>
        {
            await cluster.PushAsync($"version: 4.3.1, upgrade: {{finalize: Manual}}, {Spec}");
            await cluster.WaitUntilAsync(() => PhasesOf(cluster) is ["Waiting"]);
            await ApproveAsync("attempt=1 until 2099-01-01");
            await cluster.WaitUntilAsync(() => Record().At("status", "approvedBy") is not null);

            await ApproveAsync(null);
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("FinalizeNotApproved"));
            await cluster.WaitAsync(minutes: 2);
            Assert.DoesNotContain(cluster.Platform.Writes, write => write.Detail == "raise-features");

            await ApproveAsync("attempt=2 until 2025-12-31");
            await cluster.WaitAsync(minutes: 2);
            await cluster.AnnotateAsync("gitopskafka.io/approve", "finalize=4.3.1 until 2025-12-31");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("a new approval of finalize=4.3.1"));
            Assert.DoesNotContain(cluster.Platform.Writes, write => write.Detail == "raise-features");

            await cluster.ApproveAsync("finalize=4.3.1");
            await cluster.WaitUntilAsync(() => PhasesOf(cluster) is ["Succeeded"]);

            KubeObject Record() => Assert.Single(cluster.All(ResourceType.KafkaOperations));

            Task ApproveAsync(string? value)
            {
                var annotations = new JsonObject { ["gitopskafka.io/approve"] = value };
                var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
                return cluster.Kubernetes.PatchAsync(Record().Key, patch, "kubectl", default);
            }
        });

    private static string[] PhasesOf(OperatedCluster cluster) =>
        [.. cluster.All(ResourceType.KafkaOperations).Select(record => record.Text("status", "phase")!)];
}
