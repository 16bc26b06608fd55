using GitOpsKafka.Core.Operations;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>The removal of a topic or a cluster from Git waits for an approval.</summary>
public sealed class RemovalApprovalTests
{
    private const string Required = "ApprovalRequired";
    private const string Delete = $"delete{Until}";

    /// <summary>A repository that lacks all original resources, but is not empty.</summary>
    private static readonly ImmutableSortedDictionary<string, string> OtherCluster = Original
        .Clear()
        .Add("other.yaml", ClusterYaml.Replace("name: main", "name: other", StringComparison.Ordinal));

    [Fact]
    public void User_with_a_misspelled_namespace_keeps_its_credential_until_the_revert() =>
        Run(async platform =>
        {
            var uid = platform.Find(User)!.Uid;

            await platform.CommitAsync(UserFile, UserYaml.Replace("streaming", "streamin"));

            Assert.Contains("KafkaCluster/streamin/main does not exist", platform.BlockOf(User)!.Explanation);
            await platform.CommitAsync(UserFile, UserYaml);
            Assert.Equal((uid, null), (platform.Find(User)!.Uid, platform.BlockOf(User)));
        });

    [Fact]
    public void Removed_topic_waits_until_it_is_approved_and_the_audit_log_names_the_approver() =>
        Run(async platform =>
        {
            await platform.CommitAsync(TopicFile, null);
            await platform.WaitAsync(30);
            Assert.Matches(
                "topic ledger has .* of records, the oldest from .*\"billing\".*operations approve kafkatopic/ledger",
                platform.BlockOf(Topic)!.Explanation
            );
            Assert.True(platform.HasTopic);

            await platform.AnnotateAsync(Topic, Delete);

            Assert.False(platform.HasTopic);
            var decided = platform
                .Platform.Events.OfType<PlatformEvent.OperationDecided>()
                .DistinctBy(found => found.EventId);
            Assert.Contains(
                $"approved it with {MetadataKeys.Approve}: {Delete}",
                Assert.Single(decided).Message,
                StringComparison.Ordinal
            );
            Assert.Equal(OperationPhase.Succeeded, Assert.Single(platform.Records).Status.Phase);
        });

    [Fact]
    public void Corrected_name_keeps_the_old_topic() =>
        Run(async platform =>
        {
            await platform.CommitAsync(TopicFile, TopicYaml.Replace("ledger", "ledgers", StringComparison.Ordinal));

            Assert.NotNull(platform.Kafka.Topics.Find("ledgers"));
            Assert.True(platform.HasTopic);
        });

    [Theory]
    [InlineData("Delete", false)]
    [InlineData("Retain", true)]
    public void Written_policy_needs_no_approval(string policy, bool staysInKafka) =>
        Run(async platform =>
        {
            await platform.CommitAsync(TopicFile, TopicYaml + $"  deletionPolicy: {policy}\n");

            await platform.CommitAsync(TopicFile, null);

            Assert.Null(platform.Find(Topic));
            Assert.Equal(staysInKafka, platform.HasTopic);
        });

    [Fact]
    public void Approval_in_advance_or_before_a_revert_does_not_count() =>
        Run(async platform =>
        {
            await platform.AnnotateAsync(Topic, Delete);
            await platform.CommitAsync(TopicFile, null);
            Assert.True(platform.HasTopic);

            await platform.AnnotateAsync(Topic, "true", MetadataKeys.Suspend);
            await platform.AnnotateAsync(Topic, "delete until 2026-02-01");
            await platform.CommitAsync(TopicFile, TopicYaml);
            await platform.CommitAsync(TopicFile, null);
            await platform.AnnotateAsync(Topic, null, MetadataKeys.Suspend);

            Assert.Equal(Required, platform.BlockOf(Topic)?.Code);
        });

    /// <summary>To a new process, a restart looks the same as a restore of etcd from before a withdrawal.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Stored_or_expired_approval_deletes_nothing(bool isRestarted) =>
        Run(async platform =>
        {
            await platform.CommitAsync(TopicFile, null);
            await platform.AnnotateAsync(Topic, "true", MetadataKeys.Suspend);
            var end = platform.Platform.Environment.Clock.GetUtcNow().AddMinutes(isRestarted ? 60 : 4);
            await platform.AnnotateAsync(Topic, $"delete until {DeletionDelays.Format(end)}");
            if (isRestarted)
                platform.Platform.Kill("reconciler");
            await platform.WaitAsync();

            await platform.AnnotateAsync(Topic, null, MetadataKeys.Suspend);
            Assert.Equal(Required, platform.BlockOf(Topic)?.Code);

            await platform.AnnotateAsync(Topic, Delete);
            Assert.False(platform.HasTopic);
        });

    [Fact]
    public void Delay_starts_with_the_approval_and_outlasts_its_end() =>
        Run(async platform =>
        {
            await platform.CommitAsync(ClusterFile, ClusterYaml + "  deletionDelay: 20m\n");
            await platform.CommitAsync(TopicFile, null);
            await platform.WaitAsync(25);

            var end = platform.Platform.Environment.Clock.GetUtcNow().AddMinutes(5);
            await platform.AnnotateAsync(Topic, $"delete until {DeletionDelays.Format(end)}");
            await platform.WaitAsync(15);
            Assert.Equal(DeletionDelays.Reason, platform.BlockOf(Topic)?.Code);

            await platform.WaitAsync(4);
            Assert.False(platform.HasTopic);
        });

    [Fact]
    public void Approval_with_now_ends_the_delay() =>
        Run(async platform =>
        {
            await platform.CommitAsync(ClusterFile, ClusterYaml + "  deletionDelay: 24h\n");
            await platform.CommitAsync(TopicFile, null);
            await platform.AnnotateAsync(Topic, Delete);
            Assert.True(platform.HasTopic);

            await platform.AnnotateAsync(Topic, $"delete now{Until}");

            Assert.False(platform.HasTopic);
        });

    [Fact]
    public void Deadline_that_the_reconciler_has_not_seen_arrive_starts_again() =>
        Run(async platform =>
        {
            await platform.CommitAsync(ClusterFile, ClusterYaml + "  deletionDelay: 20m\n");
            await platform.CommitAsync(TopicFile, TopicYaml + "  deletionPolicy: Delete\n");
            await platform.CommitAsync(TopicFile, null);
            await platform.WaitAsync(15);

            platform.Platform.Kill("reconciler");
            await platform.WaitAsync(19);
            Assert.True(platform.HasTopic);

            await platform.WaitAsync(3);
            Assert.False(platform.HasTopic);
        });

    [Fact]
    public void Removed_folder_waits_as_a_whole_and_a_revert_changes_nothing() =>
        Run(async platform =>
        {
            var uids = new[] { Cluster, Topic, User }.Select(key => platform.Find(key)!.Uid).ToList();

            await platform.PushAsync(Original.Clear().Add("README.md", "Kafka"));
            await platform.WaitAsync(10);
            await platform.PushAsync(Original);

            Assert.Equal(uids, new[] { Cluster, Topic, User }.Select(key => platform.Find(key)?.Uid));
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    [Fact]
    public void Delay_does_not_release_the_topic_of_a_cluster_whose_removal_is_not_approved() =>
        Run(async platform =>
        {
            await platform.CommitAsync(ClusterFile, ClusterYaml + "  deletionDelay: 5m\n");

            await platform.PushAsync(OtherCluster);
            await platform.WaitAsync(15);

            Assert.Equal(Required, platform.BlockOf(Cluster)?.Code);
            Assert.NotNull(platform.Find(Topic));
        });

    [Fact]
    public void Approved_release_does_not_delete_the_topic_when_only_its_cluster_returns() =>
        Run(async platform =>
        {
            await platform.PushAsync(OtherCluster);
            await platform.AnnotateAsync(Topic, Delete);

            await platform.CommitAsync(ClusterFile, ClusterYaml);

            Assert.True(platform.HasTopic);
            Assert.Equal(Required, platform.BlockOf(Topic)?.Code);
        });

    [Theory]
    [InlineData("1209600000", true)]
    [InlineData(Hour, false)]
    public void Deleted_cluster_returns_without_an_approval_only_with_its_last_retention(
        string retention,
        bool returns
    ) =>
        Run(async platform =>
        {
            await platform.PushAsync(OtherCluster);
            await platform.AnnotateAsync(Cluster, Delete);
            await platform.WaitAsync(5);
            Assert.Null(platform.Find(Cluster));
            platform.Platform.Kill("reconciler");
            await platform.WaitAsync();

            await platform.CommitAsync(
                ClusterFile,
                ClusterYaml.Replace("1209600000", retention, StringComparison.Ordinal)
            );

            Assert.Equal(returns, platform.Find(Cluster) is not null);
        });

    [Fact]
    public void Limit_of_deletions_does_not_delay_a_revocation() =>
        Run(async platform =>
        {
            var names = Enumerable.Range(0, 12).Select(index => $"app-{index}").ToList();
            var users = names.Select(name => UserYaml.Replace("billing", name, StringComparison.Ordinal));
            await platform.CommitAsync("users.yaml", string.Join("---\n", users));

            await platform.CommitAsync("users.yaml", null);

            Assert.All(names, name => Assert.Null(platform.Find(ResourceKey.Of(User.Kind, User.Namespace, name))));
        });
}
