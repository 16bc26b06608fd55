using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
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
            await cluster.WaitUntilAsync(() => cluster.Live.Annotation(ClusterRequest.Replace.Annotation) is null);
            await cluster.AssertConvergesAsync();

            Assert.Single(cluster.UidsOf(ResourceType.PersistentVolumeClaims).Except(old));
            Assert.Single(cluster.Platform.Writes, write =>
                write.Verb == "delete" && write.Target.Contains("/data-0-")
            );
        });

    [Fact]
    public void Annotation_is_removed_after_a_crash_that_follows_the_result() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var user = await RacingUser.JoinAsync(cluster.Platform);
            var name = ClusterRequest.Replace.Annotation;
            var crash = user.ActOnceAsync(
                () => PhasesOf(cluster) is ["Succeeded"],
                () =>
                {
                    user.CrashWorker();
                    return Task.CompletedTask;
                }
            );

            await cluster.AnnotateAsync(name, "1");
            await cluster.WaitUntilAsync(() => cluster.Live.Annotation(name) is null);
            await cluster.AssertConvergesAsync();

            await crash;
            Assert.Equal(["Succeeded"], PhasesOf(cluster));
        });

    [Fact]
    public void Value_that_is_set_again_immediately_stays_and_only_a_new_suffix_runs() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var user = await RacingUser.JoinAsync(cluster.Platform);
            var name = ClusterRequest.Replace.Annotation;
            await cluster.AnnotateAsync(name, "1");
            var repetition = user.ActOnceAsync(
                () => cluster.Live.Annotation(name) is null,
                () => cluster.AnnotateAsync(name, "1")
            );

            await cluster.WaitAsync(minutes: 5);

            await repetition;
            Assert.Equal(["Succeeded"], PhasesOf(cluster));
            Assert.Equal("1", cluster.Live.Annotation(name));
            Assert.Equal("RequestRepeated", cluster.Live.FindCondition("RequestsHealthy")?.Reason);

            await cluster.AnnotateAsync(name, "1:again");
            await cluster.WaitUntilAsync(() => cluster.Live.Annotation(name) is null);
            await cluster.AssertConvergesAsync();

            Assert.Equal(["Succeeded", "Succeeded"], PhasesOf(cluster));
            Assert.Null(cluster.Live.FindCondition("RequestsHealthy"));
        });

    [Fact]
    public void Value_that_ran_for_a_predecessor_of_the_cluster_does_not_run_again() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var (name, pvcs) = (ClusterRequest.Replace.Annotation, cluster.UidsOf(ResourceType.PersistentVolumeClaims));
            var json = cluster.Live.ToNode();
            json["metadata"]!["annotations"]![name] = "1";
            var request = ClusterRequest.Replace.FindAnnotated(KubeObject.Of(cluster.Live.Key.Type, json))! with
            {
                ResourceUid = "predecessor",
                KnownResult = new KafkaOperationStatus { Phase = OperationPhase.Succeeded },
            };
            var record = RecordPlanning.Open(request, latest: null, new RequestOrigin("kubectl", null, "ada"))!.Record;
            var now = cluster.Platform.Environment.Clock.GetUtcNow();
            record = record with { Status = record.Status with { Since = now.AddHours(-1), UpdatedAt = now } };
            await cluster.Kubernetes.ApplyAsync(record.ToObject(), new ApplyOptions("restore"), default);

            await cluster.AnnotateAsync(name, "1");
            await cluster.PushAsync($"{Spec}, image: 'example.com/kafka:4.3.1'");
            await cluster.WaitAsync(minutes: 5);

            Assert.Equal(pvcs, cluster.UidsOf(ResourceType.PersistentVolumeClaims));
            Assert.Equal(["Succeeded"], PhasesOf(cluster));
            Assert.Equal("RequestRepeated", cluster.Live.FindCondition("RequestsHealthy")?.Reason);
        });

    [Fact]
    public void Withdrawn_value_runs_when_it_returns() => OperatedCluster.Run(Spec, async cluster =>
        {
            var name = ClusterRequest.Replace.Annotation;
            await cluster.CreateTopicAsync("single", partitions: 4, replicas: 1);
            await cluster.AnnotateAsync(name, "1");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("another in-sync replica of single-"));
            await cluster.AnnotateAsync(name, "");
            await cluster.WaitUntilAsync(() => PhasesOf(cluster) is ["Withdrawn"]);
            await cluster.Admin.DeleteTopicAsync("single", default);

            await cluster.AnnotateAsync(name, "1");
            await cluster.WaitUntilAsync(() => cluster.Live.Annotation(name) is null);

            Assert.Equal(["Succeeded", "Withdrawn"], PhasesOf(cluster).Order(StringComparer.Ordinal));
        });

    [Fact]
    public void Finalization_is_running_before_its_write() =>
        OperatedCluster.Run($"version: 4.2.1, {Spec}", async cluster =>
        {
            var user = await RacingUser.JoinAsync(cluster.Platform);
            string[] phases = [];
            var write = user.ActOnceAsync(
                () => IsFinalized(cluster),
                () =>
                {
                    phases = PhasesOf(cluster);
                    return Task.CompletedTask;
                }
            );

            await cluster.PushAsync($"version: 4.3.1, upgrade: {{finalize: Auto}}, {Spec}");
            await cluster.WaitUntilAsync(() => PhasesOf(cluster) is ["Succeeded"]);

            await write;
            Assert.Equal(["Running"], phases);
        });

    [Fact]
    public void Finalization_whose_approval_is_withdrawn_waits_for_a_new_one() =>
        OperatedCluster.Run($"version: 4.2.1, upgrade: {{finalize: Manual}}, {Spec}", async cluster =>
        {
            await cluster.PushAsync($"version: 4.3.1, upgrade: {{finalize: Manual, soak: 10m}}, {Spec}");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("FinalizeNotApproved"));
            await cluster.AnnotateAsync("gitopskafka.io/approve", "finalize=4.3.1 until 2025-12-31");
            await cluster.WaitAsync(minutes: 2);
            Assert.Contains("FinalizeNotApproved", cluster.Status);

            await cluster.ApproveAsync("finalize=4.3.1");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("soak"));
            await cluster.AnnotateAsync("gitopskafka.io/approve", "finalize=4.4.0 until 2099-01-01");
            await cluster.WaitAsync(minutes: 20);
            Assert.False(IsFinalized(cluster));

            await cluster.AnnotateAsync("gitopskafka.io/approve", "finalize=4.3.1 until 2099-02-01");
            await cluster.WaitUntilAsync(() => IsFinalized(cluster));
        });

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Commit_approves_the_finalization_of_its_upgrade_only_for_the_running_reconciler(
        bool isRestarted,
        bool isFinalized
    ) => OperatedCluster.Run($"version: 4.2.1, upgrade: {{finalize: Manual}}, {Spec}", async cluster =>
        {
            var files = OperatedCluster.FilesOf($"version: 4.3.1, upgrade: {{finalize: Manual}}, {Spec}");
            const string Approved =
                "streaming, annotations: {gitopskafka.io/approve: finalize=4.3.1 until 2099-01-01}}";
            if (isRestarted)
                cluster.Platform.Kill("reconciler");

            await cluster.Platform.PushAsync(
                new("Upgrade", files.SetItem("orders.yaml", files["orders.yaml"].Replace("streaming}", Approved)))
            );
            await cluster.WaitAsync(minutes: 20);

            Assert.Equal(isFinalized, IsFinalized(cluster));
            Assert.Equal(!isFinalized, cluster.Status.Contains("FinalizeNotApproved"));
        });

    private static bool IsFinalized(OperatedCluster cluster) =>
        cluster.Platform.Writes.Any(write => write.Detail == "raise-features");

    private static string[] PhasesOf(OperatedCluster cluster) =>
        [.. cluster.All(ResourceType.KafkaOperations).Select(record => record.Text("status", "phase")!)];
}
