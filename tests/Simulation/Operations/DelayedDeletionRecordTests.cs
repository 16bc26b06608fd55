using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Tests.Simulation.Audit;
using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class DelayedDeletionRecordTests
{
    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "orders.v1");

    private static readonly ManifestSet Delayed = WrittenWorkloads.Patch(
        Baselines.Get("single-node").Manifests,
        OperatedCluster.Key,
        """{"spec": {"deletionDelay": "5m"}}"""
    );

    [Fact]
    public void Record_names_the_commit_and_the_deadline_and_ends_with_the_topic() =>
        RunAfterRemoval(async platform =>
        {
            var record = platform.Records[0];
            Assert.Equal((platform.Head, "orders.v1"), (record.Text("spec", "commit"), record.Text("spec", "target")));
            Assert.StartsWith("the topic will be deleted at 20", record.Text("status", "message"));
            var (commit, change) = ReadConsole(platform);
            Assert.Equal((CommitState.Delayed, ChangeState.Delayed), (commit.State, change.State));
            Assert.StartsWith("the topic will be deleted at 20", change.Remark);

            await platform.ExpectAsync("Succeeded");

            Assert.False(HasTopic(platform));
            (commit, change) = ReadConsole(platform);
            Assert.Equal(
                (CommitState.Applied, 1, ChangeState.Applied),
                (commit.State, commit.Plan.Delete, change.State)
            );
        });

    [Fact]
    public void Revert_withdraws_the_deletion() =>
        RunAfterRemoval(async platform =>
        {
            await platform.PushAsync(Delayed);

            await platform.ExpectAsync("Withdrawn");
            Assert.True(HasTopic(platform));
            var (commit, change) = ReadConsole(platform);
            Assert.Equal(CommitState.Applied, commit.State);
            Assert.EndsWith("restored the manifest, so the resource is not deleted", change.Remark);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Cancellation_keeps_the_topic_until_a_new_approval(bool isAfterDeadline) =>
        RunAfterRemoval(async platform =>
        {
            // The mark is the last write of the worker before the gate.
            var user = await RacingUser.JoinAsync(platform.Platform);
            await (
                isAfterDeadline
                    ? user.ActOnceAsync(
                        () => LiveOf(platform).Annotation(MetadataKeys.DesiredHash) == "deleting",
                        platform.CancelAsync
                    )
                    : platform.CancelAsync()
            );

            await platform.ExpectAsync("Canceled");
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.True(HasTopic(platform));
            Assert.Contains("its deletion was canceled", LiveOf(platform).FindTrueCondition("Blocked")?.Message);
            Assert.Equal(ChangeState.Canceled, ReadConsole(platform).Change.State);
            var reconcile = await platform.Platform.ReconcileAsync(CancellationToken.None);
            Assert.Equal(1, reconcile.Code);
            Assert.Contains("its deletion was canceled", reconcile.Output, StringComparison.Ordinal);

            await platform.Platform.CauseAsync(
                new Incident.ResourceAnnotated(Topic, MetadataKeys.Approve, "delete now until 2099-01-01")
            );
            await platform.ExpectAsync("Canceled", "Succeeded");
            Assert.False(HasTopic(platform));
        });

    [Fact]
    public void Canceled_deletion_that_needs_an_approval_names_the_command_that_resumes_it() =>
        RunAfterRemoval(async platform =>
        {
            await CancelAsync(platform);
            var needed = new NeededApproval { Result = Approval.Deletion, Reason = "the deletion loses data" };

            var block = DeletionDelays.WithDeadline(
                needed.ToBlock(Topic, NowOf(platform), current: null),
                LiveOf(platform)
            );

            Assert.EndsWith("operations approve kafkatopic/orders.v1 -n streaming --now", block.Explanation);
            Assert.Equal(block, DeletionDelays.WithDeadline(block, LiveOf(platform)));
        });

    [Fact]
    public void Postponement_replaces_the_record_and_keeps_its_ID_and_commit() =>
        RunAfterRemoval(async platform =>
        {
            var later = DeadlineOf(platform.Records[0]).AddMinutes(10);

            await SetDeadlineAsync(platform, DeletionDelays.Format(later));
            await platform.ExpectAsync("Withdrawn", "Waiting");
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            Assert.True(HasTopic(platform));
            var (first, second) = (platform.Records[0], platform.Records[1]);
            Assert.Equal(later, DeadlineOf(second));
            Assert.Equal(first.Text("spec", "request"), second.Text("spec", "request"));
            Assert.Equal(platform.Head, second.Text("spec", "commit"));
            await platform.ExpectAsync("Withdrawn", "Succeeded");
        });

    [Fact]
    public void Message_of_a_record_names_only_its_own_deadline() =>
        RunAfterRemoval(async platform =>
        {
            var first = DeletionDelays.Format(DeadlineOf(platform.Records[0]));
            var second = DeletionDelays.Format(DeadlineOf(platform.Records[0]).AddMinutes(10));

            await SetDeadlineAsync(platform, second);
            for (var seconds = 0; seconds < 90; seconds++)
            {
                await platform.Platform.WaitAsync(TimeSpan.FromSeconds(1));
                foreach (var record in platform.Records)
                {
                    var other = DeletionDelays.Format(DeadlineOf(record)) == first ? second : first;
                    Assert.DoesNotContain(other, record.Text("status", "message") ?? "", StringComparison.Ordinal);
                }
            }

            Assert.StartsWith($"the topic will be deleted at {second}", platform.Records[1].Text("status", "message"));
            await platform.ExpectAsync("Withdrawn", "Succeeded");
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Time_before_the_end_of_the_delay_keeps_the_topic_until_it_is_corrected(bool isPostponed) =>
        RunAfterRemoval(async platform =>
        {
            var deadline = DeadlineOf(platform.Records[0]);
            platform.Platform.Environment.Kubernetes.UseAdmission(null);
            string[] withdrawn = isPostponed ? ["Withdrawn", "Withdrawn"] : ["Withdrawn"];
            if (isPostponed)
            {
                await SetDeadlineAsync(platform, DeletionDelays.Format(deadline.AddMinutes(3)));
                await platform.ExpectAsync("Withdrawn", "Waiting");
            }

            await SetDeadlineAsync(platform, DeletionDelays.Format(deadline.AddSeconds(-1)));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            Assert.True(HasTopic(platform));
            Assert.Equal(withdrawn, platform.Phases);
            Assert.Equal(deadline, Removals.Of(LiveOf(platform))!.NotBefore);
            Assert.Contains("is not a time", LiveOf(platform).FindTrueCondition("Blocked")?.Message);

            await SetDeadlineAsync(platform, DeletionDelays.Format(NowOf(platform).AddMinutes(2)));
            await platform.ExpectAsync([.. withdrawn, "Succeeded"]);
        });

    [Fact]
    public void Only_a_second_removal_starts_a_canceled_delay_again() =>
        RunAfterRemoval(async platform =>
        {
            var deadline = DeadlineOf(platform.Records[0]);
            await CancelAsync(platform);
            Assert.Equal(deadline, DeletionDelays.DeadlineOf(LiveOf(platform)));

            await SetDeadlineAsync(platform, DeletionDelays.Format(deadline.AddMinutes(1)));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            await SetDeadlineAsync(platform, null);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.True(HasTopic(platform));
            Assert.Equal(["Canceled"], platform.Phases);

            await platform.PushAsync(Delayed);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(2));
            await platform.PushAsync(Delayed.Without(Topic));
            await platform.ExpectAsync("Canceled", "Waiting");
            await platform.ExpectAsync("Canceled", "Succeeded");
        });

    [Theory]
    [InlineData(0)]
    [InlineData(10)]
    public void Loss_of_a_canceled_record_starts_the_whole_delay_again(int minutesLater) =>
        RunAfterRemoval(async platform =>
        {
            await CancelAsync(platform);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(minutesLater));
            var canceled = platform.Records[0];

            await AssertWholeDelayAfterLossAsync(platform, canceled);

            platform.LostResults.Add("Canceled");
        });

    [Fact]
    public void Loss_of_a_record_before_its_cancellation_is_reported_starts_the_whole_delay_again() =>
        RunAfterRemoval(async platform =>
        {
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(2));

            await platform.CancelAsync();

            await AssertWholeDelayAfterLossAsync(platform, platform.Records[0]);
        });

    [Fact]
    public void Record_without_its_status_keeps_the_topic_until_it_is_deleted() =>
        RunAfterRemoval(async platform =>
        {
            var key = platform.Records[0].Key;
            var restore = new WriteRequest("velero", "", SimulatedUser.Person);
            var kubernetes = platform.Platform.Environment.Kubernetes;
            kubernetes.UseAdmission(null);

            kubernetes.Verbs.Update(key, restore, json => json.Remove("status"));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            Assert.True(HasTopic(platform));
            Assert.Contains($"{key} has no valid status", LiveOf(platform).FindTrueCondition("Blocked")?.Message);
            await AssertWholeDelayAfterLossAsync(platform, platform.Records[0]);
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Restored_resource_keeps_its_cancellation_until_one_approval(bool hasStatus) =>
        RunAfterRemoval(async platform =>
        {
            await CancelAsync(platform);
            var kubernetes = platform.Platform.Environment.Kubernetes;
            var restore = new WriteRequest("velero", "", SimulatedUser.Person);
            var restoreOfStatus = new WriteRequest("velero", "status", SimulatedUser.Person);
            string[] canceled = hasStatus ? ["Canceled"] : ["Canceled", "Canceled"];
            kubernetes.UseAdmission(null);

            // After a restore, the record has the UID of the lost resource.
            kubernetes.Verbs.Update(platform.Records[0].Key, restore, json =>
                json["metadata"]!["labels"]![KafkaOperation.ResourceUidLabel] = "lost"
            );
            if (!hasStatus)
            {
                kubernetes.Verbs.Update(LiveOf(platform).Key, restoreOfStatus, json =>
                {
                    json["status"]!.AsObject().Remove(RemovalStatus.Field);
                    json["status"]!.AsObject().Remove("conditions");
                });
            }

            await platform.ExpectAsync(canceled);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.True(HasTopic(platform));
            Assert.True(DeletionDelays.IsCanceled(LiveOf(platform)));

            await platform.Platform.CauseAsync(
                new Incident.ResourceAnnotated(Topic, MetadataKeys.Approve, "delete now until 2099-01-01")
            );
            await platform.ExpectAsync([.. canceled, "Succeeded"]);
        });

    [Fact]
    public void Invalid_time_keeps_the_topic_until_it_is_corrected() =>
        RunAfterRemoval(async platform =>
        {
            platform.Platform.Environment.Kubernetes.UseAdmission(null);

            await SetDeadlineAsync(platform, "never");
            await platform.ExpectAsync("Withdrawn");
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.True(HasTopic(platform));

            await SetDeadlineAsync(platform, DeletionDelays.Format(NowOf(platform).AddMinutes(2)));
            await platform.ExpectAsync("Withdrawn", "Succeeded");
        });

    [Fact]
    public void Latest_possible_time_keeps_the_topic_and_blocks_no_revert() =>
        RunAfterRemoval(async platform =>
        {
            await SetDeadlineAsync(platform, "9999-12-31T23:59:59Z");
            await platform.ExpectAsync("Withdrawn");

            platform.Platform.Kill("reconciler");
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            await platform.PushAsync(Delayed);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(2));

            Assert.True(HasTopic(platform));
            Assert.Null(Removals.Of(LiveOf(platform)));
        });

    [Fact]
    public void Deletion_of_a_connector_succeeds_with_its_finalizer()
    {
        var manifests = WrittenWorkloads.Patch(
            Baselines.Get("connect").Manifests,
            OperatedCluster.Key,
            """{"spec": {"deletionDelay": "5m"}}"""
        );
        RecordedPlatform.Run("delayed-deletion", manifests, async platform =>
        {
            await platform.PushAsync(manifests.Without(manifests.Keys.First(key => key.Kind == "KafkaConnector")));

            await platform.ExpectAsync("Waiting");
            await platform.ExpectAsync("Succeeded");

            Assert.Contains(platform.Platform.Writes, write =>
                write.Verb == "delete" && write.Target.Contains("/connector/")
            );
        });
    }

    /// <summary>Cancels the record, and waits until the status reports that.</summary>
    private static async Task CancelAsync(RecordedPlatform platform)
    {
        await platform.CancelAsync();
        await platform.ExpectAsync("Canceled");
        await platform.Platform.WaitAsync(TimeSpan.FromMinutes(2));
        Assert.True(DeletionDelays.IsCanceled(LiveOf(platform)));
    }

    private static async Task AssertWholeDelayAfterLossAsync(RecordedPlatform platform, KubeObject record)
    {
        var lostAt = NowOf(platform);
        await platform.Platform.Environment.Kubernetes.DeleteAsync(record.Key, record.Uid, default);
        await platform.ExpectAsync("Waiting");

        Assert.True(DeadlineOf(platform.Records[0]) >= lostAt.AddMinutes(5));
        await platform.Platform.WaitAsync(TimeSpan.FromMinutes(4));
        Assert.True(HasTopic(platform));
        await platform.ExpectAsync("Succeeded");
    }

    private static async Task SetDeadlineAsync(RecordedPlatform platform, string? value) =>
        await platform.Platform.CauseAsync(new Incident.ResourceAnnotated(Topic, MetadataKeys.DeleteAt, value));

    private static DateTimeOffset NowOf(RecordedPlatform platform) => platform.Platform.Environment.Clock.GetUtcNow();

    private static DateTimeOffset DeadlineOf(KubeObject record) =>
        DelayedDeletionOperation.Instance.ParametersOf(KafkaOperation.Read(record)!).Deadline;

    private static KubeObject LiveOf(RecordedPlatform platform) =>
        platform.Platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(Topic))!.Object;

    /// <summary>Returns the newest commit and its newest change of the topic, as the console shows them.</summary>
    private static (CommitItem Commit, ChangeItem Change) ReadConsole(RecordedPlatform platform)
    {
        using var index = WaitingChangeTests.IndexOf(platform.Platform);
        var changes = new ChangeFilter { Commit = platform.Head, Resource = Topic };
        return (
            index.Commits(Viewer.Unrestricted, new CommitFilter { Sha = platform.Head }, 0, 1).Items[0],
            index.Changes(Viewer.Unrestricted, changes, 0, 1).Items[0]
        );
    }

    private static bool HasTopic(RecordedPlatform platform) =>
        platform.Platform.Environment.Kafka.Cluster(OperatedCluster.Key).Topics.Find(Topic.Name) is not null;

    private static void RunAfterRemoval(Func<RecordedPlatform, Task> scenario) =>
        RecordedPlatform.Run("delayed-deletion", Delayed, async platform =>
        {
            await platform.PushAsync(Delayed.Without(Topic));
            await platform.ExpectAsync("Waiting");
            await scenario(platform);
        });
}
