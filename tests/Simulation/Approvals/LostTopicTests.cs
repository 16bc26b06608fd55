using GitOpsKafka.Core.Operations;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>A KafkaTopic reports that Kafka has lost its topic, until the loss is accepted.</summary>
public sealed class LostTopicTests
{
    [Theory]
    [SoakData(true)]
    [InlineData(false)]
    public void Deleted_topic_stays_missing_across_restarts_until_its_loss_is_accepted(bool isApprovedInGit) =>
        Run(async platform =>
        {
            platform.Kafka.Topics.Delete(Topic.Name);
            await platform.WaitAsync();
            platform.Platform.Kill("worker");
            platform.Platform.Kill("reconciler");
            await platform.WaitAsync(10);

            Assert.False(platform.HasTopic);
            AssertLost(platform);
            Assert.Contains(await platform.Platform.FindProblemsAsync(), problem =>
                problem.Contains("was deleted in Kafka")
            );
            Assert.Contains(platform.Platform.Events, found =>
                found is PlatformEvent.ChangeFailed failed && failed.Message.Contains("was deleted in Kafka")
            );

            var approval = platform.SuggestionOf(Topic);
            await (
                isApprovedInGit
                    ? platform.CommitAsync(TopicFile, WithApproval(TopicYaml, approval))
                    : platform.AnnotateAsync(Topic, approval)
            );

            Assert.Equal(Month, platform.Retention);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
            Assert.Equal(OperationPhase.Succeeded, Assert.Single(platform.Records).Status.Phase);

            platform.Kafka.Topics.Delete(Topic.Name);
            await platform.WaitAsync();
            Assert.False(platform.HasTopic);
        });

    [Theory]
    [SoakData(Month)]
    [InlineData("-1")]
    public void Topic_that_a_client_has_recreated_is_lost_and_one_approval_adopts_it(string retention) =>
        Run(async platform =>
        {
            var id = Recreate(platform, retention);
            await platform.WaitAsync(15);

            AssertLost(platform);
            Assert.Equal(retention, platform.Retention);

            await platform.AnnotateAsync(Topic, platform.SuggestionOf(Topic));

            Assert.Equal((id, Month), (platform.Kafka.Topics.Find(Topic.Name)!.Id, platform.Retention));
            Assert.Empty(await platform.Platform.FindProblemsAsync());
            Assert.Equal(OperationPhase.Succeeded, Assert.Single(platform.Records).Status.Phase);
        });

    [Fact]
    public void Deleting_the_resource_with_kubectl_does_not_accept_the_loss() =>
        Run(async platform =>
        {
            platform.Kafka.Topics.Delete(Topic.Name);
            await platform.WaitAsync();

            await platform.Platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(Topic), null, default);
            await platform.WaitAsync(20);
            Assert.False(platform.HasTopic);

            await platform.AnnotateAsync(Topic, platform.SuggestionOf(Topic));
            Assert.True(platform.HasTopic);
        });

    [Fact]
    public void Renaming_the_resource_does_not_accept_the_loss() =>
        Run(async platform =>
        {
            var renamed = ResourceKey.Of(Topic.Kind, Topic.Namespace, "books");
            platform.Kafka.Topics.Delete(Topic.Name);
            await platform.WaitAsync();

            var manifest = TopicYaml.Replace("ledger", "books").Replace("spec:", "spec:\n  topicName: ledger");
            await platform.CommitAsync(TopicFile, manifest);
            await platform.WaitAsync(20);
            Assert.False(platform.HasTopic);

            await platform.AnnotateAsync(renamed, platform.SuggestionOf(renamed));
            Assert.True(platform.HasTopic);
            Assert.Null(platform.Find(Topic));
        });

    [Fact]
    public void Topic_whose_status_has_no_ID_gets_one_and_is_guarded() =>
        Run(async platform =>
        {
            var live = platform.Find(Topic)!;
            var status = live.ToNode()["status"]!.DeepClone().AsObject();
            Assert.True(status.Remove("topicId"));
            await platform.Platform.Environment.Kubernetes.ApplyStatusAsync(
                live.ToApplyPatch("status", status),
                new(MetadataKeys.StatusManager),
                default
            );
            Assert.Null(platform.Find(Topic)!.At("status", "topicId"));
            await platform.WaitAsync(10);

            Recreate(platform, Month);
            await platform.WaitAsync();

            AssertLost(platform);
        });

    [Fact]
    public void Approved_deletion_and_its_revert_need_nothing_more() =>
        Run(async platform =>
        {
            await platform.CommitAsync(TopicFile, null);
            await platform.AnnotateAsync(Topic, $"delete{Until}");
            Assert.False(platform.HasTopic);

            await platform.CommitAsync(TopicFile, TopicYaml);

            Assert.True(platform.HasTopic);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    [Fact]
    public void Revert_of_a_deletion_that_has_left_only_the_resource_needs_nothing() =>
        Run(async platform =>
        {
            var annotations = new JsonObject { [MetadataKeys.DesiredHash] = ConfirmedDeletions.Mark };
            var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
            platform.Kafka.Topics.Delete(Topic.Name);
            await platform.Platform.Environment.Kubernetes.PatchAsync(
                ResourceKinds.ObjectOf(Topic),
                patch,
                MetadataKeys.FieldManager,
                default
            );
            await platform.WaitAsync();

            Assert.True(platform.HasTopic);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    [Theory]
    [SoakData("volumes: [{id: 0, size: 10Gi}]", "ephemeral: true")]
    [InlineData("  version:", "  allowDataLoss: true\n  version:")]
    public void Topic_of_a_throwaway_cluster_is_recreated(string line, string replacement) =>
        Run(async platform =>
        {
            var files = (ClusterYaml.Replace(line, replacement) + "---\n" + TopicYaml.Replace("ledger", "scratch"));
            await platform.CommitAsync("trial.yaml", files.Replace("name: main", "name: trial"));
            var trial = platform.Platform.Environment.Kafka.Cluster(
                ResourceKey.Of(Cluster.Kind, Cluster.Namespace, "trial")
            );

            Assert.True(trial.Topics.Delete("scratch"));
            await platform.WaitAsync();

            Assert.NotNull(trial.Topics.Find("scratch"));
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    private static Guid Recreate(GuardedPlatform platform, string retention)
    {
        var earlier = platform.Kafka.Topics.Find(Topic.Name)!;
        platform.Kafka.Topics.Delete(Topic.Name);
        var config = earlier.Config.ToImmutableDictionary().SetItem("retention.ms", retention);
        return platform.Kafka.Topics.Create(Topic.Name, 2, 3, config).Id;
    }

    private static void AssertLost(GuardedPlatform platform)
    {
        Assert.True(platform.Find(Topic)!.IsCondition("Ready", "False"));
        Assert.Equal("TopicLost", platform.Find(Topic)!.FindTrueCondition("Stalled")?.Reason);
        Assert.Equal("ApprovalRequired", platform.BlockOf(Topic)?.Code);
    }
}
