using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Support.Generated.Platform;
using GitOpsKafka.Tests.Support.Histories;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Groups;

/// <summary>Tests what the record of a reset remembers, and what happens if that record may be lost.</summary>
public sealed class ResetHistoryTests
{
    private const string Untouched = "50 50 50";
    private const string AtStart = "0 0 0";

    [Fact]
    public void Reset_does_not_run_again_after_its_cluster_is_renamed() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("first"));
            group.Consume(50, 50, 50);

            group.Key = ResourceKey.Of("KafkaGroup", "streaming", "renamed");
            group.ClusterName = "renamed";
            await group.CommitAsync($"groupId: {Group}, {Reset("first")}");

            Assert.Equal(("GroupReady", Untouched, "Succeeded"), (group.Reason, group.Offsets, Decisions(group)));
        });

    [Fact]
    public void Approval_of_a_reset_does_not_cover_its_edit() =>
        Run(async group =>
        {
            group.HasCluster = true;
            await group.PushAsync(Reset("old", to: "latest"));
            await WaitAsync(group, minutes: 1);
            var reviewed = ResultOf(group);
            await group.PushAsync(Reset("old"));
            await WaitAsync(group, minutes: 1);

            await AnnotateAsync(group, "approve", $"{reviewed} until 2099-01-01");
            await AnnotateAsync(group, "approve", $"{ResultOf(group)} until 2025-12-31");
            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));

            await AnnotateAsync(group, "approve", $"{ResultOf(group)} until 2099-01-01");
            Assert.Equal((AtStart, "Withdrawn Approved Succeeded"), (group.Offsets, Decisions(group)));
        });

    [Fact]
    public void Approval_of_an_earlier_attempt_does_not_return_with_its_request() =>
        Run(async group =>
        {
            group.HasCluster = true;
            await group.PushAsync(Reset("old"));
            await WaitAsync(group, minutes: 1);
            group.StartMember();
            await AnnotateAsync(group, "approve", $"{ResultOf(group)} until 2099-01-01");

            await group.PushAsync(Reset("old", to: "latest"));
            await WaitAsync(group, minutes: 1);
            await group.PushAsync(Reset("old"));
            await WaitAsync(group, minutes: 1);
            group.StopMember();
            await WaitAsync(group, minutes: 7);

            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));
        });

    [Theory]
    [InlineData(false, "Approved Succeeded")]
    [InlineData(true, "Withdrawn Approved Succeeded")]
    public void Editor_of_the_group_approves_its_reset_with_the_line_in_its_status(bool isEdited, string decisions) =>
        Run(async group =>
        {
            group.HasCluster = true;
            if (isEdited)
            {
                await group.PushAsync(Reset("old", to: "latest"));
                await WaitAsync(group, minutes: 1);
            }

            await group.PushAsync(Reset("old"));
            await WaitAsync(group, minutes: 5);
            var line = group.Live!.FindCondition("Ready")!.Value.Message.Split("gitopskafka.io/approve: ")[1];

            var approval = line.Split("YYYY-MM-DD")[0] + "2099-01-01";
            await SimulatedApprover.AnnotateAsync(group.Platform.Environment.Kubernetes, group.Live.Key, approval);
            await WaitAsync(group, minutes: 1);

            Assert.Equal((AtStart, decisions), (group.Offsets, Decisions(group)));
        });

    [Fact]
    public void New_attempt_ends_an_approval_that_another_field_manager_owns() =>
        Run(async group =>
        {
            group.HasCluster = true;
            await group.PushAsync(Reset("old", to: "latest"));
            await WaitAsync(group, minutes: 1);
            group.StartMember();
            await PatchAsync(group, "status", new JsonObject { ["approvedBy"] = "user alice" });

            group.Platform.Kill("worker");
            await WaitAsync(group, minutes: 7);
            group.StopMember();
            await WaitAsync(group, minutes: 2);

            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));
            Assert.Equal(2, KafkaOperation.Read(RecordOf(group))!.Status.Attempt);
        });

    [Fact]
    public void Renamed_resource_replaces_a_waiting_record_once() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);

            group.Key = ResourceKey.Of("KafkaGroup", "streaming", "renamed");
            await group.PushAsync($"groupId: {Group}, {Reset("first")}");
            await WaitAsync(group, minutes: 3);
            group.StopMember();
            await WaitAsync(group, minutes: 3);

            Assert.Equal((AtStart, 1, "Withdrawn Succeeded"), (group.Offsets, group.Moves, Decisions(group)));
            Assert.Equal(group.Key, KafkaOperation.Read(RecordOf(group))!.Resource);
        });

    [Fact]
    public void Waiting_reset_expires_on_its_edited_last_day() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);

            await group.PushAsync(Reset("first", until: "2025-12-31"));
            await WaitAsync(group, minutes: 1);
            group.StopMember();
            await WaitAsync(group, minutes: 1);

            Assert.Equal(("ResetExpired", Untouched), (group.Reason, group.Offsets));
            Assert.Equal("Withdrawn Expired", Decisions(group));
        });

    [Fact]
    public void Result_of_an_edited_reset_also_blocks_its_first_target() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first", to: "latest"));
            await WaitAsync(group, minutes: 1);
            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);
            group.StopMember();
            await WaitAsync(group, minutes: 1);
            await group.CommitAsync(spec: null);

            await group.CommitAsync(Reset("first", to: "latest"));

            Assert.Equal((AtStart, "Withdrawn Succeeded"), (group.Offsets, Decisions(group)));
            Assert.Contains("ResetIdReused", string.Concat(await group.Platform.FindProblemsAsync()));
        });

    [Fact]
    public void Switch_to_Manage_does_not_make_an_old_reset_new() =>
        Run(async group =>
        {
            (group.HasCluster, group.ClusterSpec) = (true, "mode: Observe");
            await group.CommitAsync(Reset("old"));

            group.ClusterSpec = "";
            await group.PushAsync(Reset("old"));
            await WaitAsync(group, minutes: 3);

            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Reset_whose_record_was_lost_needs_an_approval() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("first"));
            await group.CommitAsync(spec: null);
            group.Consume(50, 50, 50);
            await group.Platform.Environment.Kubernetes.DeleteAsync(RecordOf(group).Key, null, default);

            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);

            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Status_does_not_replace_a_lost_record() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("first"));
            group.Consume(50, 50, 50);

            await group.Platform.Environment.Kubernetes.DeleteAsync(RecordOf(group).Key, null, default);
            await WaitAsync(group, minutes: 1);

            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));
        });

    /// <summary>A restore that brings back a waiting record looks the same as a restart of both processes.</summary>
    [Theory]
    [InlineData("worker", "GroupReady", AtStart)]
    [InlineData("reconciler", "GroupReady", AtStart)]
    [InlineData("reconciler worker", "ApprovalRequired", Untouched)]
    public void Waiting_reset_continues_while_one_process_has_followed_it(
        string killed,
        string reason,
        string offsets
    ) =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);

            foreach (var process in killed.Split(' '))
            {
                group.Platform.Kill(process);
                await WaitAsync(group, minutes: 1);

                // A completed change is not delivered again after a restore, so the next one must be a new request.
                await group.PushAsync(
                    $"config: {{consumer.session.timeout.ms: {50_000 + process.Length}}}, {Reset("first")}"
                );
                await WaitAsync(group, minutes: 1);
            }

            group.StopMember();
            await WaitAsync(group, minutes: 7);

            Assert.Equal((reason, offsets), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Waiting_reset_is_requested_promptly_after_a_restart() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);
            var requests = group.Requests;

            group.Platform.Kill("reconciler");
            await WaitAsync(group, minutes: 2);
            Assert.Equal(requests + 1, group.Requests);

            group.StopMember();
            await WaitAsync(group, minutes: 1);
            Assert.Equal((AtStart, 1), (group.Offsets, group.Moves));
        });

    [Fact]
    public void Group_whose_reset_was_canceled_can_be_renamed() =>
        Run(async group =>
        {
            const string Config = "config: {consumer.session.timeout.ms: 50000}";
            group.StartMember();
            await group.PushAsync($"{Config}, {Reset("first")}");
            await WaitAsync(group, minutes: 1);
            await AnnotateAsync(group, "cancel", "true");
            group.StopMember();
            var old = ResourceKinds.ObjectOf(group.Key);

            group.Key = ResourceKey.Of("KafkaGroup", "streaming", "renamed");
            await group.PushAsync($"groupId: {Group}, {Config}, {Reset("first")}");
            await WaitAsync(group, minutes: 3);

            Assert.Null(group.Platform.Environment.Kubernetes.Store.Find(old));
            Assert.Equal(("ResetCanceled", Untouched), (group.Reason, group.Offsets));
            Assert.Equal("consumer.session.timeout.ms", group.Live!.At("status", "configKeys")?[0].GetString());
        });

    [Fact]
    public void Reset_needs_an_approval_after_a_restore_to_the_time_before_its_commit() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("first"));
            var files = group.Platform.Environment.Repository.Files;
            group.Consume(50, 50, 50);
            await group.CommitAsync("");
            await group.Platform.Environment.Kubernetes.DeleteAsync(RecordOf(group).Key, null, default);

            group.Platform.Kill("reconciler");
            group.Platform.Kill("worker");
            group.Platform.RestoreCommits([files]);
            await WaitAsync(group, minutes: 3);

            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));
        });

    /// <summary>The edit is all that the platform sees if a restore has undone it and its record.</summary>
    [Fact]
    public void Reset_that_another_tool_applies_as_an_edit_needs_an_approval() =>
        Run(async group =>
        {
            const string Fields = $$"""
                , "offsetReset": {"id": "first", "until": "2026-01-31",
                  "topics": [{"name": "{{Topic}}", "to": "earliest"}]}
                """;
            await group.CommitAsync(spec: null);
            await ApplyAsync("");

            await ApplyAsync(Fields);
            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));

            await AnnotateAsync(group, "approve", $"{ResultOf(group)} until 2099-01-01");
            Assert.Equal(AtStart, group.Offsets);

            group.Consume(50, 50, 50);
            await ApplyAsync("");
            await ApplyAsync(Fields);
            Assert.Equal(("GroupReady", Untouched), (group.Reason, group.Offsets));

            async Task ApplyAsync(string fields)
            {
                var json = JsonNode.Parse(
                    $$"""
                    {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaGroup",
                     "metadata": {"name": "{{Group}}", "namespace": "streaming"},
                     "spec": {"clusterRef": {"kind": "ExternalKafkaCluster", "name": "legacy"} {{fields}} } }
                    """
                );
                var manifest = KubeObject.Of(ResourceKinds.ObjectOf(group.Key).Type, json!);
                await group.Platform.Environment.Kubernetes.ApplyAsync(manifest, new ApplyOptions("argocd"), default);
                await WaitAsync(group, minutes: 2);
            }
        });

    [Fact]
    public void Expired_record_loses_its_offsets_and_still_prevents_a_second_reset() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("first"));
            group.Consume(50, 50, 50);

            await BackdateAsync(group);
            await group.CommitAsync(spec: null);
            await group.CommitAsync(Reset("first"));

            Assert.Null(RecordOf(group).At("status", "state"));
            Assert.Equal(("GroupReady", Untouched), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Earlier_id_with_another_target_is_a_finding() =>
        Run(async group =>
        {
            await group.CommitAsync(Reset("first"));
            await group.CommitAsync("");

            await group.CommitAsync(Reset("first", to: "latest"));

            Assert.Equal(AtStart, group.Offsets);
            Assert.Contains("ResetIdReused", string.Concat(await group.Platform.FindProblemsAsync()));
        });

    [Fact]
    public void Rejected_reset_runs_only_after_an_edit() =>
        Run(async group =>
        {
            await group.PushAsync(Reset("first", topic: "refunds"));
            await WaitAsync(group, minutes: 7);
            group.Kafka.Topics.Create("refunds", 1, replicationFactor: 1, new Dictionary<string, string>());

            await group.CommitAsync(
                $"config: {{consumer.session.timeout.ms: 50000}}, {Reset("first", topic: "refunds")}"
            );
            Assert.Equal(("InvalidReset", 0), (group.Reason, group.Moves));

            await group.CommitAsync(Reset("first"));
            Assert.Equal((AtStart, "Rejected Succeeded"), (group.Offsets, Decisions(group)));
        });

    [Fact]
    public void Withdrawn_reset_can_return_and_a_canceled_one_never_runs() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);
            await group.CommitAsync("");
            await group.PushAsync(Reset("first"));
            await WaitAsync(group, minutes: 1);

            await AnnotateAsync(group, "cancel", "true");
            group.StopMember();
            await WaitAsync(group, minutes: 5);

            Assert.Equal(("ResetCanceled", Untouched), (group.Reason, group.Offsets));
            Assert.Equal("Withdrawn Canceled", Decisions(group));
        });

    /// <summary>Returns the latest record of the only request.</summary>
    private static KubeObject RecordOf(GroupPlatform group)
    {
        var records = group.Platform.Environment.Kubernetes.Store.List(ResourceType.KafkaOperations, null).Items;
        var request = Assert.Single(records.GroupBy(record => OperationKey.FirstOf(record.Key)));
        return request.MaxBy(record => OperationKey.SequenceOf(record.Key))!;
    }

    private static string ResultOf(GroupPlatform group) => KafkaOperation.Read(RecordOf(group))!.ApprovalResult;

    private static string Decisions(GroupPlatform group) =>
        string.Join(
            ' ',
            group.Platform.Events.OfType<PlatformEvent.OperationDecided>().Select(found => found.Decision)
        );

    private static Task WaitAsync(GroupPlatform group, int minutes) =>
        group.Platform.WaitAsync(TimeSpan.FromMinutes(minutes));

    private static async Task AnnotateAsync(GroupPlatform group, string name, string value)
    {
        var annotations = new JsonObject { [$"gitopskafka.io/{name}"] = value };
        await PatchAsync(group, "metadata", new JsonObject { ["annotations"] = annotations });
        await WaitAsync(group, minutes: 7);
    }

    private static Task<KubeObject> BackdateAsync(GroupPlatform group) =>
        PatchAsync(group, "status", new JsonObject { ["updatedAt"] = "2025-11-01T00:00:00Z" });

    private static Task<KubeObject> PatchAsync(GroupPlatform group, string field, JsonObject value) =>
        group.Platform.Environment.Kubernetes.PatchAsync(
            RecordOf(group).Key,
            new JsonObject { [field] = value },
            "kubectl",
            default
        );
}
