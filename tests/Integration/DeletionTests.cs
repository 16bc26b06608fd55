using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the deletion of clusters by commit and with kubectl, and deletion protection.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "MainPath")]
public sealed class DeletionTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    [SkippableFact]
    public Task Cluster_deleted_by_commit_leaves_only_its_retained_pvcs() =>
        RunOnPlatformAsync(async () =>
        {
            // The second cluster stays, because nothing is deleted for a commit that empties the repository.
            await Platform.PushAsync(
                Files(
                    ("parcels/cluster.yaml", Cluster("parcels", allowsLoss: "false")),
                    ("lockers/cluster.yaml", Cluster("lockers"))
                ),
                "Create parcels and lockers"
            );
            await WaitForReadyAsync("KafkaCluster", "parcels");
            Assert.Contains(
                "gitopskafka.io/teardown",
                (await GetLiveAsync(KeyOf("KafkaCluster", "parcels")))
                    .FinalizersWithout("")
                    .Select(name => name!.GetValue<string>())
            );

            var sha = await Platform.PushAsync(Files(("parcels/cluster.yaml", null)), "Delete parcels");
            await Eventually.TrueAsync(
                async () => NeededApproval.Of(await GetLiveAsync(KeyOf("KafkaCluster", "parcels"))) is not null,
                "the deletion to wait for an approval"
            );
            Assert.NotEmpty(await ListGeneratedNamesAsync(ResourceType.Pods, "parcels"));
            await Platform.Kubectl.GetAsync(
                default,
                "annotate",
                "--namespace=streaming",
                "kafkacluster/parcels",
                "gitopskafka.io/approve=delete until 2099-01-01"
            );
            var request = await Platform.Events.WaitForAsync<PlatformEvent.ChangeRequested>(
                request => request.Cause.Commit.Sha == sha && request.Resource.Name == "parcels",
                "the delete request"
            );
            Assert.Equal(ChangeOperation.Delete, request.Operation);
            var applied = await Platform.Events.WaitForAsync<PlatformEvent.ChangeApplied>(
                applied => applied.ChangeId == request.ChangeId,
                "the outcome of the delete request"
            );

            Output.WriteLine($"{string.Join("; ", applied.Effects)} in {applied.DurationMs} ms");
            Assert.Null(await Platform.Api.GetAsync(KeyOf("KafkaCluster", "parcels"), default));
            Assert.Empty(await ListGeneratedNamesAsync(ResourceType.StatefulSets, "parcels"));
            Assert.Empty(await ListGeneratedNamesAsync(ResourceType.Pods, "parcels"));
            await AssertEventReasonsAsync(
                "parcels",
                "DeletingBrokers",
                "DeletingControllers",
                "DeletingVolumes",
                "TornDown"
            );
            await AssertOnlyControllerPvcsRemainAsync("parcels");
        });

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData("background")]
    [InlineData("foreground")]
    public Task Cluster_deleted_with_kubectl_is_torn_down_reported_as_drift_and_recreated(string cascade) =>
        RunOnPlatformAsync(async () =>
        {
            var name = $"coupons-{cascade}";
            await Platform.PushAsync(Files(($"{name}/cluster.yaml", Cluster(name))), $"Create {name}");
            await WaitForReadyAsync("KafkaCluster", name);
            for (var round = 1; round <= (Campaign.IsSoak ? 2 : 1); round++)
            {
                var previousUid = (await GetLiveAsync(KeyOf("KafkaCluster", name))).Uid;
                await Platform.Kubectl.GetAsync(
                    default,
                    "-n",
                    "streaming",
                    "delete",
                    "kafkacluster",
                    name,
                    $"--cascade={cascade}",
                    "--timeout=60s"
                );
                await Eventually.TrueAsync(
                    async () =>
                        await Platform.Api.GetAsync(KeyOf("KafkaCluster", name), default) is { } live
                        && live.Uid != previousUid
                        && IsReady(live),
                    $"{name} to be recreated in round {round}",
                    TimeSpan.FromSeconds(90)
                );
            }

            // The teardown can end between two passes of the reconciler, which then reports the missing resource.
            string[] paths = ["metadata.deletionTimestamp", $"{KeyOf("KafkaCluster", name)}"];
            var detected = await Platform.Events.WaitForAsync<PlatformEvent.DriftDetected>(
                drift => drift.Resource.Name == name && drift.Deltas.Any(delta => paths.Contains(delta.Path)),
                "the deletion to be reported as drift"
            );
            Output.WriteLine($"{detected.Resource}: {string.Join("; ", detected.Deltas)}");

            // In a foreground deletion, the garbage collector can delete the nodes before the worker sees a stage.
            await AssertEventReasonsAsync(
                name,
                cascade == "foreground" ? ["TornDown"] : ["DeletingBrokers", "DeletingControllers", "TornDown"]
            );
        });

    [SkippableFact]
    public Task Topic_reports_its_deleted_cluster_and_is_ready_once_the_cluster_is_recreated() =>
        RunOnPlatformAsync(async () =>
        {
            var cluster = Cluster("loans")
                .Replace(
                    "namespace: streaming}",
                    "namespace: streaming, annotations: {gitopskafka.io/cascade: \"true\"}}",
                    StringComparison.Ordinal
                );
            var topic = Manifests.Topic("loans.v1").Replace("name: orders", "name: loans", StringComparison.Ordinal);
            await Platform.PushAsync(
                Files(("loans/cluster.yaml", cluster), ("loans/topic.yaml", topic)),
                "Create loans"
            );
            await WaitForReadyAsync("KafkaTopic", "loans.v1");
            // A cluster is not recreated if the deletion has left the volume of only one controller.
            await WaitForReadyAsync("KafkaCluster", "loans");

            await Platform.Kubectl.GetAsync(
                default,
                "-n",
                "streaming",
                "delete",
                "kafkacluster",
                "loans",
                "--wait=false"
            );

            var message = await Eventually.GetAsync(
                async () => FindClusterNotFoundMessage(await GetLiveAsync(KeyOf("KafkaTopic", "loans.v1"))),
                "the topic to report that its cluster is missing",
                TimeSpan.FromSeconds(30)
            );
            Output.WriteLine(message);
            Assert.Contains("KafkaCluster/streaming/loans", message);
            await WaitForReadyAsync("KafkaCluster", "loans");
            await WaitForReadyAsync("KafkaTopic", "loans.v1");
        });

    [SkippableFact]
    public Task Deletion_of_a_protected_cluster_is_denied_by_the_webhook_and_stalls_without_it() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Files(("vault/cluster.yaml", Cluster("vault", "deletionProtection: true"))),
                "Create vault"
            );
            await WaitForReadyAsync("KafkaCluster", "vault");

            var rejected = await Platform.Kubectl.RunAsync(
                default,
                "-n",
                "streaming",
                "delete",
                "kafkacluster",
                "vault"
            );
            Output.WriteLine(rejected.Error);
            Assert.NotEqual(0, rejected.ExitCode);
            Assert.Contains("[GEN-07]", rejected.Error);
            Assert.False((await GetLiveAsync(KeyOf("KafkaCluster", "vault"))).IsTerminating);

            var pods = await ListGeneratedNamesAsync(ResourceType.Pods, "vault");
            await DeleteBypassingWebhookAsync("vault");
            await Eventually.TrueAsync(
                async () => GetConditionStatus(await GetLiveAsync(KeyOf("KafkaCluster", "vault")), "Stalled") == "True",
                "the deletion to stall"
            );
            Assert.Equal(pods, await ListGeneratedNamesAsync(ResourceType.Pods, "vault"));
            await AssertEventReasonsAsync("vault", "DeletionProtected");

            await Platform.Kubectl.GetAsync(
                default,
                "-n",
                "streaming",
                "patch",
                "kafkacluster",
                "vault",
                "--type=merge",
                "-p",
                """{"spec":{"deletionProtection":false}}"""
            );
            var previousUid = (await GetLiveAsync(KeyOf("KafkaCluster", "vault"))).Uid;
            await Eventually.TrueAsync(
                async () =>
                    await Platform.Api.GetAsync(KeyOf("KafkaCluster", "vault"), default) is var live
                    && live?.Uid != previousUid,
                "KafkaCluster vault to be deleted",
                TimeSpan.FromSeconds(60)
            );
        });

    /// <summary>
    /// Returns the message of the topic's Ready condition if the topic is not ready because its cluster is missing, or
    /// null otherwise.
    /// </summary>
    private static string? FindClusterNotFoundMessage(KubeObject topic) =>
        ResourceJson
            .Read<KafkaTopic>(topic.Json)
            .Status?.Conditions.Where(condition =>
                condition is { Type: "Ready", Status: "False", Reason: "ClusterNotFound" }
            )
            .Select(condition => condition.Message)
            .FirstOrDefault();

    /// <summary>Deletes the cluster without validation, as if the webhook were not installed.</summary>
    private async Task DeleteBypassingWebhookAsync(string name)
    {
        await Platform.Kubectl.GetAsync(
            default,
            "-n",
            "streaming",
            "label",
            "kafkacluster",
            name,
            $"{WebhookAddress.BypassLabel}=true"
        );
        await Platform.Kubectl.GetAsync(default, "-n", "streaming", "delete", "kafkacluster", name, "--wait=false");
    }

    private async Task AssertOnlyControllerPvcsRemainAsync(string name)
    {
        await WaitForGeneratedObjectsDeletedAsync(name);
        Assert.Equal(
            [$"data-0-{name}-controllers-0", $"data-0-{name}-controllers-1", $"data-0-{name}-controllers-2"],
            await ListGeneratedNamesAsync(ResourceType.PersistentVolumeClaims, name)
        );
    }

    private static string Cluster(
        string name,
        string extraSpec = "rolling: {deadlinePerNode: 5m}",
        string allowsLoss = "true"
    ) =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{{name}}}, namespace: streaming}
            spec:
              version: 4.2.1
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 1Gi}]}}
              brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 1Gi}], reclaimPolicy: Delete}}
              allowDataLoss: {{{allowsLoss}}}
              {{{extraSpec}}}

            """;
}
