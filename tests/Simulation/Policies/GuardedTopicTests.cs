using System.Collections.Immutable;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Groups;
using GitOpsKafka.Tests.Support.Generated.Model;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>Checks that a change which the guard against data loss has blocked does not get past it later.</summary>
public sealed class GuardedTopicTests
{
    private const string Guard = "policies: [{name: guard, scope: All, acknowledgeDataLoss: true}]";
    private const string Forever = "-1";
    private const string Month = "2592000000";
    private const string Week = "604800000";
    private const string Day = "86400000";
    private const string Hour = "3600000";

    private const string TeamSource = """
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: GitSource
        metadata: {name: team, namespace: streaming}
        spec: {url: 'https://git.example.com/team.git'}

        """;

    private static readonly ResourceKey Cluster = ResourceKey.Of("ExternalKafkaCluster", "streaming", "legacy");

    private static readonly ResourceKey Carts = ResourceKey.Of("KafkaTopic", "streaming", "carts");

    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaTopic", "streaming", Topic);

    [Fact]
    public void Commit_that_removes_the_guard_does_not_release_its_own_loss() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week));

            platform.ClusterSpec = "";
            await platform.CommitAsync(null, Manifest(Hour));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Week));
            await platform.CommitAsync(null, Manifest(Hour));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Theory]
    [InlineData(true, 3, false)]
    [InlineData(true, 3, true)]
    [InlineData(true, 1, false)]
    [InlineData(false, 3, true)]
    [InlineData(false, 1, false)]
    public void Removal_of_the_guard_releases_no_loss_of_another_source(bool isAdoption, int partitions, bool erases) =>
        Run(async platform =>
        {
            SetRetention(platform, Week);
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, TeamSource);
            if (!isAdoption)
                await CommitInTeamSourceAsync(platform, Manifest(Week));
            await CommitInTeamSourceAsync(platform, Manifest(Hour, partitions: partitions));

            platform.ClusterSpec = "";
            await platform.CommitAsync(null, TeamSource);
            if (erases)
                await EraseConditionsAsync(platform);
            await CommitInTeamSourceAsync(platform, Manifest(Hour));
            Assert.Equal(Week, RetentionOf(platform));

            await CommitInTeamSourceAsync(platform, Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
            Assert.Null(Find(platform, Cluster)!.At("spec", "policies"));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Removal_of_the_guard_waits_for_the_newest_commit_of_another_source(bool isRejected) =>
        Run(async platform =>
        {
            platform.ClusterSpec = Guard;
            SetRetention(platform, Week);
            await platform.CommitAsync(null, TeamSource);
            await CommitInTeamSourceAsync(platform, Manifest(Week));

            // Only the source of the cluster is notified of the commit.
            platform.Platform.Environment.SourceCommits.Add(Manifest(Hour, partitions: isRejected ? -1 : 3));
            platform.ClusterSpec = "";
            await platform.PushAsync(null, TeamSource);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(4));
            await CommitInTeamSourceAsync(platform, Manifest(Hour));
            Assert.Equal(Week, RetentionOf(platform));

            await CommitInTeamSourceAsync(platform, Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
            Assert.Null(Find(platform, Cluster)!.At("spec", "policies"));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Removal_of_the_guard_releases_no_loss_that_another_reason_blocks(bool isAdoption) =>
        Run(async platform =>
        {
            SetRetention(platform, Week);
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, isAdoption ? "" : Manifest(Week));
            await platform.CommitAsync(null, Manifest(Hour, partitions: 1));

            platform.ClusterSpec = "";
            await platform.CommitAsync(null, Manifest(Hour, partitions: 1));
            await platform.CommitAsync(null, Manifest(Hour));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Week));
            Assert.Null(Find(platform, Cluster)!.At("spec", "policies"));
        });

    [Fact]
    public void Removal_of_the_guard_releases_no_deletion_that_another_reason_blocks() =>
        Run(async platform =>
        {
            var topic = Dependent(Orders, "partitions: 3, deletionProtection: false");
            platform.ClusterSpec = $"allowDeletion: true, {Guard}";
            await platform.CommitAsync(null, TeamSource);
            await CommitInTeamSourceAsync(platform, topic);
            await CommitInTeamSourceAsync(platform, "");
            Assert.Equal("EmptyRevision", BlockOf(platform));

            platform.ClusterSpec = "allowDeletion: true";
            await platform.CommitAsync(null, TeamSource);
            await CommitInTeamSourceAsync(platform, Dependent(Carts, "partitions: 1"));

            Assert.NotNull(platform.Kafka.Topics.Find(Topic));
        });

    [Fact]
    public void Drift_of_the_guard_releases_no_adoption_of_another_source() =>
        Run(async platform =>
        {
            SetRetention(platform, Week);
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, TeamSource);
            await CommitInTeamSourceAsync(platform, Manifest(Hour));

            // The request that reverts the drift is late.
            platform.Platform.Environment.LateKind = Cluster.Kind;
            var spec = JsonNode.Parse("""{"policies": [{"name": "guard", "acknowledgeDataLoss": false}]}""")!;
            var edit = Find(platform, Cluster)!.ToApplyPatch("spec", spec.AsObject());
            await platform.Platform.Environment.Kubernetes.ApplyAsync(edit, new ApplyOptions("kubectl"), default);
            var policy = Assert.Single(Find(platform, Cluster)!.At("spec", "policies").Items());
            Assert.False(policy.GetProperty("acknowledgeDataLoss").GetBoolean());
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(1));
            platform.Platform.Environment.LateKind = null;
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(7));
            Assert.Equal(Week, RetentionOf(platform));

            await CommitInTeamSourceAsync(platform, Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Fact]
    public void Removal_of_the_guard_with_kubectl_releases_no_adoption() =>
        Run(async platform =>
        {
            SetRetention(platform, Week);
            await PushAsync(Dependent(Carts, "partitions: 1"));
            await ApplyClusterAsync("""[{"name": "guard", "scope": "All", "acknowledgeDataLoss": true}]""");
            await PushAsync(Dependent(Carts, "partitions: 1") + Manifest(Hour));

            await ApplyClusterAsync("[]");
            Assert.Equal(Week, RetentionOf(platform));

            await PushAsync(Dependent(Carts, "partitions: 1") + Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
            Assert.True(UnmanagedResources.IsAdopted(Find(platform, Cluster)!));

            async Task PushAsync(string text)
            {
                await platform.Platform.PushAsync(
                    new HistoryStep("Edit", ImmutableSortedDictionary<string, string>.Empty.Add("kafka.yaml", text))
                );
                await platform.Platform.WaitAsync(TimeSpan.FromMinutes(3));
            }

            async Task ApplyClusterAsync(string policies)
            {
                var json = $$"""
                    {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "ExternalKafkaCluster",
                     "metadata": {"name": "legacy", "namespace": "streaming"},
                     "spec": {"connection": {"bootstrapServers": "{{ExternalHosts.Kafka}}:9092"},
                       "policies": {{policies}} } }
                    """;
                var cluster = KubeObject.Of(ResourceKinds.ObjectOf(Cluster).Type, JsonNode.Parse(json)!.AsObject());
                await platform.Platform.Environment.Kubernetes.ApplyAsync(
                    cluster,
                    new ApplyOptions("kubectl"),
                    default
                );
                await platform.Platform.WaitAsync(TimeSpan.FromMinutes(7));
            }
        });

    [Theory]
    [InlineData("renamed")]
    [InlineData("recreated")]
    public void Used_acknowledgement_outlasts_its_resource(string how) =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Hour, "cleanup"));
            await platform.CommitAsync(null, Manifest(Week));

            var name = how == "renamed" ? "orders" : Topic;
            if (how == "recreated")
                await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Orders));
            await platform.CommitAsync(null, Manifest(Week, name: name));
            await platform.CommitAsync(null, Manifest(Hour, "cleanup", name: name));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Hour, SuggestionOf(platform), name: name));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Acknowledged_adoption_is_not_repeated_for_a_lost_resource(bool isRebuild) =>
        Run(async platform =>
        {
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Day));
            var adoption = SuggestionOf(platform);
            await platform.CommitAsync(null, Manifest(Day, adoption));
            await platform.CommitAsync(null, Manifest(Week, adoption));
            await platform.CommitAsync(null, Manifest(Day, adoption));
            Assert.Equal(Week, RetentionOf(platform));

            if (isRebuild)
            {
                platform.Platform.Kill("reconciler");
                platform.Platform.Kill("worker");
            }

            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Orders));
            if (isRebuild)
                await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Cluster));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Day, SuggestionOf(platform)));
            Assert.Equal(Day, RetentionOf(platform));
        });

    [Fact]
    public void Blocked_update_is_remembered_without_its_condition() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week));
            await platform.CommitAsync(null, Manifest(Hour));
            var json = Find(platform, Orders)!.ToNode();
            json["status"]!.AsObject().Remove("conditions");

            var block = Removals.BlockOf(KubeObject.Of(ResourceKinds.ObjectOf(Orders).Type, json));

            Assert.Equal(DataLossGuard.DataLossNotAcknowledged, block?.Reason.Code);
            await platform.CommitAsync(null, Manifest(Week));
            Assert.Null(Removals.BlockOf(Find(platform, Orders)!));
        });

    [Fact]
    public void Recreated_resource_needs_an_acknowledgement_of_the_adoption() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week, "cleanup"));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week, "cleanup"));
            await platform.CommitAsync(null, Manifest(Hour, "cleanup"));

            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Orders));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Fact]
    public void Acknowledged_adoption_allows_no_adoption_with_another_spec() =>
        Run(async platform =>
        {
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Day));
            var adoption = SuggestionOf(platform);
            await platform.CommitAsync(null, Manifest(Day, adoption));
            Assert.Equal(Day, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Hour, adoption));
            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Orders));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.Equal(Day, RetentionOf(platform));
        });

    [Fact]
    public void Revert_to_an_acknowledged_manifest_needs_a_new_acknowledgement() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Hour));
            var first = SuggestionOf(platform);
            await platform.CommitAsync(null, Manifest(Hour, first));
            Assert.Equal(Hour, RetentionOf(platform));
            await platform.CommitAsync(null, Manifest(Day));
            await platform.CommitAsync(null, Manifest(Week));

            await platform.CommitAsync(null, Manifest(Hour, first));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Fact]
    public void Switch_to_Manage_needs_an_acknowledgement_of_the_adoption() =>
        Run(async platform =>
        {
            platform.ClusterSpec = $"mode: Observe, {Guard}";
            var original = RetentionOf(platform);
            await platform.CommitAsync(null, Manifest(Hour));

            platform.ClusterSpec = Guard;
            await platform.PushAsync(null, Manifest(Hour));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.Equal(original, RetentionOf(platform));
            Assert.Equal(DataLossGuard.DataLossNotAcknowledged, BlockOf(platform));
            Assert.DoesNotContain(platform.Platform.Events, found =>
                found is PlatformEvent.ChangeUnblocked { Reason: DataLossGuard.DataLossNotAcknowledged }
            );

            platform.ClusterSpec = $"mode: Observe, {Guard}";
            await platform.CommitAsync(null, Manifest(Hour));
            Assert.Equal(ObserveMode.BlockCode, BlockOf(platform));

            platform.ClusterSpec = Guard;

            await platform.CommitAsync(null, Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Fact]
    public void Edit_in_the_mode_Observe_needs_an_acknowledgement() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = $"mode: Observe, {Guard}";
            await platform.CommitAsync(null, Manifest(Week));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            await platform.CommitAsync(null, Manifest(Hour));
            Assert.Equal(DataLossGuard.DataLossNotAcknowledged, BlockOf(platform));

            var acknowledgement = SuggestionOf(platform);
            await platform.CommitAsync(null, Manifest(Hour, acknowledgement));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Hour, acknowledgement));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Theory]
    [InlineData("")]
    [InlineData("an earlier cleanup")]
    public void Edit_is_compared_with_Kafka_when_it_is_written(string acknowledgement) =>
        Run(async platform =>
        {
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null);
            SetRetention(platform, Week);
            await platform.CommitAsync(null, Manifest(Week, acknowledgement));

            // The edit looks like an increase when it is planned.
            platform.Platform.Environment.LateKind = Orders.Kind;
            await platform.PushAsync(null, Manifest(Month, acknowledgement));
            await platform.Platform.WaitAsync(TimeSpan.FromSeconds(5));
            SetRetention(platform, Forever);
            platform.Platform.Environment.LateKind = null;
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(12));
            Assert.Equal((Forever, DataLossGuard.DataLossNotAcknowledged), (RetentionOf(platform), BlockOf(platform)));

            // The resource has the manifest now, but the difference must not be reverted as drift.
            platform.Platform.Kill("reconciler");
            platform.Platform.Kill("worker");
            await platform.Platform.CauseAsync(new Incident.ServerAvailability(ExternalHosts.Kafka, false));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(6));
            await platform.Platform.CauseAsync(new Incident.ServerAvailability(ExternalHosts.Kafka, true));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(12));
            Assert.Equal(Forever, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Month, SuggestionOf(platform)));
            Assert.Equal((Month, null), (RetentionOf(platform), BlockOf(platform)));
        });

    [Fact]
    public void Drift_of_the_guard_releases_no_loss_that_only_the_worker_finds() =>
        Run(async platform =>
        {
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null);
            SetRetention(platform, Week);
            await platform.CommitAsync(null, Manifest(Week));
            platform.Platform.Environment.LateKind = Orders.Kind;
            await platform.PushAsync(null, Manifest(Month));
            await platform.Platform.WaitAsync(TimeSpan.FromSeconds(5));
            SetRetention(platform, Forever);

            // The worker gets the request of the topic before the one that reverts the drift.
            var spec = JsonNode.Parse("""{"policies": [{"name": "guard", "acknowledgeDataLoss": false}]}""")!;
            var annotations = new JsonObject
            {
                [MetadataKeys.AppliedGuards] = null,
                [MetadataKeys.AcknowledgeDataLoss] = "unguard",
            };
            var edit = new JsonObject
            {
                ["metadata"] = new JsonObject { ["annotations"] = annotations },
                ["spec"] = spec,
            };
            platform.Platform.Environment.LateKind = Cluster.Kind;
            await platform.Platform.Environment.Kubernetes.PatchAsync(
                ResourceKinds.ObjectOf(Cluster),
                edit,
                "kubectl",
                default
            );
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(1));
            platform.Platform.Environment.LateKind = null;
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(12));

            Assert.Equal((Forever, DataLossGuard.DataLossNotAcknowledged), (RetentionOf(platform), BlockOf(platform)));
        });

    [Fact]
    public void Commit_that_removes_a_drifted_guard_does_not_release_its_own_loss() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week));
            var edit = JsonNode.Parse(
                """{"metadata": {"annotations": {"gitopskafka.io/suspend": "true", "gitopskafka.io/acknowledge-data-loss": "unguard"}}, "spec": {"policies": null}}"""
            )!;
            await platform.Platform.Environment.Kubernetes.PatchAsync(
                ResourceKinds.ObjectOf(Cluster),
                edit.AsObject(),
                "kubectl",
                default
            );

            platform.ClusterSpec = "";
            await platform.CommitAsync(null, Manifest(Hour));

            Assert.Equal((Week, DataLossGuard.DataLossNotAcknowledged), (RetentionOf(platform), BlockOf(platform)));
        });

    [Fact]
    public void Removal_of_a_drifted_guard_releases_no_adoption_after_a_suspension() =>
        Run(async platform =>
        {
            SetRetention(platform, Week);
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, "");
            var edit = JsonNode.Parse(
                """{"metadata": {"annotations": {"gitopskafka.io/suspend": "true"}}, "spec": {"policies": null}}"""
            )!;
            edit["metadata"]!["annotations"]![MetadataKeys.AcknowledgeDataLoss] = "incident-7";
            var kubernetes = platform.Platform.Environment.Kubernetes;
            await kubernetes.PatchAsync(ResourceKinds.ObjectOf(Cluster), edit.AsObject(), "kubectl", default);
            platform.ClusterSpec = "";
            await platform.CommitAsync(null, Manifest(Hour));

            await platform.Platform.CauseAsync(new Incident.ResourceAnnotated(Cluster, MetadataKeys.Suspend, null));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(7));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Hour, SuggestionOf(platform)));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Fact]
    public void Guard_ends_with_its_commit_although_kubectl_has_applied_its_record() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week));
            var live = Find(platform, Cluster)!;
            var record = new JsonObject { [MetadataKeys.AppliedGuards] = live.Annotation(MetadataKeys.AppliedGuards) };
            var restored = live.ToApplyPatch("metadata", new JsonObject { ["annotations"] = record });
            await platform.Platform.Environment.Kubernetes.ApplyAsync(restored, new ApplyOptions("kubectl"), default);

            platform.ClusterSpec = "";
            await platform.CommitAsync(null, Manifest(Week));
            await platform.CommitAsync(null, Manifest(Hour));

            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Fact]
    public void Drift_is_reverted_without_an_acknowledgement() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week));

            SetRetention(platform, Forever);
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            Assert.Equal(Week, RetentionOf(platform));
        });

    private static Task CommitInTeamSourceAsync(GroupPlatform platform, string manifests)
    {
        platform.Platform.Environment.SourceCommits.Add(manifests);
        return platform.Platform.WaitAsync(TimeSpan.FromMinutes(4));
    }

    /// <summary>Erases the conditions of the topic while no process can write them again.</summary>
    private static async Task EraseConditionsAsync(GroupPlatform platform)
    {
        platform.Platform.Kill("reconciler");
        platform.Platform.Kill("worker");
        if (Find(platform, Orders) is not { } live)
            return;
        var status = live.ToNode()["status"]!.DeepClone().AsObject();
        status.Remove("conditions");
        foreach (var manager in new[] { MetadataKeys.StatusManager, MetadataKeys.BlockManager })
        {
            var patch = live.ToApplyPatch("status", manager == MetadataKeys.StatusManager ? status : []);
            await platform.Platform.Environment.Kubernetes.ApplyStatusAsync(patch, new ApplyOptions(manager), default);
        }

        Assert.Null(BlockOf(platform));
    }

    private static KubeObject? Find(GroupPlatform platform, ResourceKey key) =>
        platform.Platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(key))?.Object;

    private static void SetRetention(GroupPlatform platform, string retention) =>
        platform.Kafka.Topics.AlterConfig(Topic, new Dictionary<string, string?> { ["retention.ms"] = retention });

    private static string? BlockOf(GroupPlatform platform) =>
        ReportedBlock
            .Of(platform.Platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(Orders))!.Object)
            ?.Reason.Code;

    /// <summary>Returns the value in the line that the last block or failure asks for.</summary>
    private static string SuggestionOf(GroupPlatform platform) =>
        platform
            .Platform.Events.Select(found =>
                found switch
                {
                    PlatformEvent.ChangeBlocked blocked => blocked.Reason.Explanation,
                    PlatformEvent.ChangeFailed failed => failed.Message,
                    _ => "",
                }
            )
            .Select(message => message.Split($"{MetadataKeys.AcknowledgeDataLoss}: \""))
            .Last(parts => parts.Length == 2)[1]
            .Split('"')[0];

    private static string? RetentionOf(GroupPlatform platform) =>
        platform.Kafka.Topics.Find(Topic)!.Config.GetValueOrDefault("retention.ms");

    private static string Manifest(
        string retention,
        string acknowledgement = "",
        int partitions = 3,
        string name = Topic
    ) =>
        Dependent(
                ResourceKey.Of(Orders.Kind, Orders.Namespace, name),
                (name == Topic ? "" : $"topicName: {Topic}, ")
                    + $"partitions: {partitions}, config: {{retention.ms: {retention}}}"
            )
            .Replace(
                "metadata: {",
                $"metadata: {{annotations: {{{MetadataKeys.AcknowledgeDataLoss}: '{acknowledgement}'}}, ",
                StringComparison.Ordinal
            );
}
