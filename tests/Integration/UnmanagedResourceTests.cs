namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests resources that are applied with kubectl and are not managed by Git.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class UnmanagedResourceTests(LivePlatform platform, ITestOutputHelper output)
    : LiveTests(platform, output)
{
    private const string Name = "depot";
    private const string TopicName = "depot.v1";

    [SkippableFact]
    public Task Resources_applied_with_kubectl_are_reconciled_protected_from_drift_and_adopted_by_Git() =>
        RunOnPlatformAsync(async () =>
        {
            (
                await Platform.Kubectl.ApplyAsync(Manifests.Cluster(Name) + "---\n" + Topic("7200000"), default)
            ).EnsureSuccess();
            await WaitForReadyAsync("KafkaCluster", Name);
            await WaitForReadyAsync("KafkaTopic", TopicName);
            Assert.Equal("7200000", (await DescribeTopicAsync())!.Config["retention.ms"]);
            var created = FindRequest("KafkaCluster", Name, ChangeOperation.Create);
            Assert.Equal(("kubectl", true), (created.Cause.Kind, created.Cause.IsHandApplied));
            Assert.Equal(["kubectl"], created.Cause.Managers.AsEnumerable());

            await AssertChangeAppliedAsync(
                "KafkaTopic",
                TopicName,
                "spec.config[retention.ms]: \"7200000\" → \"3600000\"",
                () => Platform.Kubectl.ApplyAsync(Topic("3600000"), default)
            );
            Assert.Equal("3600000", (await DescribeTopicAsync())!.Config["retention.ms"]);
            await AssertChangeAppliedAsync("KafkaCluster", Name, "spec.brokers.replicas: 3 → 4", () =>
                Platform.Kubectl.RunAsync(default, "-n", "streaming", "scale", "kafkacluster", Name, "--replicas=4")
            );
            Assert.Equal(
                4,
                (await GetLiveAsync(KeyOf(ResourceType.StatefulSets, $"{Name}-brokers")))
                    .At("spec", "replicas")
                    ?.GetInt32()
            );

            await AssertDriftRevertedAsync();
            await AssertAdoptedByGitAsync();
            await AssertClusterDeletedAsync();
        });

    private static string Topic(string retention) =>
        Manifests
            .Topic(TopicName, 3, $"retention.ms: \"{retention}\"")
            .Replace("clusterRef: {name: orders}", $"clusterRef: {{name: {Name}}}", StringComparison.Ordinal);

    /// <summary>
    /// Runs kubectl, then waits until the change has been requested with the expected old and new values, and applied.
    /// </summary>
    private async Task AssertChangeAppliedAsync(string kind, string name, string delta, Func<Task<ToolRun>> runKubectl)
    {
        var eventsBefore = Platform.Events.All.Count;
        (await runKubectl()).EnsureSuccess();

        var request = await Eventually.GetAsync(
            () =>
                Task.FromResult(
                    EventsSince(eventsBefore)
                        .OfType<PlatformEvent.ChangeRequested>()
                        .FirstOrDefault(request => request.Resource == ResourceKey.Of(kind, "streaming", name))
                ),
            $"the change of {name}",
            TimeSpan.FromSeconds(60)
        );
        // The request also lists the values in Kafka, if the reconciler has polled it since the topic was created.
        var edits = request.Deltas.Where(change => !change.Path.StartsWith("kafka.", StringComparison.Ordinal));
        Assert.Equal([delta], edits.Select(change => change.ToString()));
        await WaitForAppliedAsync(eventsBefore, request.ChangeId);
        await WaitForReadyAsync(kind, name);
        Output.WriteLine($"{kind} by {string.Join(", ", request.Cause.Managers)}: {delta}");
    }

    /// <summary>A manual change to an object that was generated for the cluster is drift.</summary>
    private async Task AssertDriftRevertedAsync()
    {
        var eventsBefore = Platform.Events.All.Count;
        var service = KeyOf(ResourceType.Services, $"{Name}-bootstrap");
        await Platform.Api.DeleteAsync(service, (await GetLiveAsync(service)).Uid, default);

        var drift = await Eventually.GetAsync(
            () =>
                Task.FromResult(
                    EventsSince(eventsBefore)
                        .OfType<PlatformEvent.DriftDetected>()
                        .FirstOrDefault(drift => drift.Resource.Name == Name)
                ),
            "the drift",
            TimeSpan.FromSeconds(60)
        );
        await WaitForAppliedAsync(eventsBefore, drift.ChangeId);
        Assert.NotNull(await Platform.Api.GetAsync(service, default));
    }

    /// <summary>
    /// Adds the topic to Git and then removes it. A second topic remains, because the reconciler treats a repository
    /// without resources as a mistake.
    /// </summary>
    private async Task AssertAdoptedByGitAsync()
    {
        await Platform.PushAsync(
            Files(
                ("depot/topic.yaml", Topic("3600000")),
                ("depot/kept.yaml", Topic("3600000").Replace(TopicName, "depot.kept", StringComparison.Ordinal))
            ),
            "Take over the topic"
        );
        await Eventually.TrueAsync(
            async () => (await GetLiveAsync(KeyOf("KafkaTopic", TopicName))).Label(MetadataKeys.Source) is not null,
            "the topic to be managed by Git",
            TimeSpan.FromSeconds(60)
        );

        await Platform.PushAsync(Files(("depot/topic.yaml", null)), "Drop the topic");
        await Eventually.TrueAsync(
            async () =>
                await DescribeTopicAsync() is null
                && await Platform.Api.GetAsync(KeyOf("KafkaTopic", TopicName), default) is null,
            "the topic to be deleted",
            TimeSpan.FromSeconds(60)
        );
    }

    /// <summary>
    /// A topic in Git still references the cluster, so the webhook denies the deletion until the cascade annotation
    /// confirms it.
    /// </summary>
    private async Task AssertClusterDeletedAsync()
    {
        var rejected = await Platform.Kubectl.RunAsync(
            default,
            "-n",
            "streaming",
            "delete",
            "kafkacluster",
            Name,
            "--wait=false"
        );
        Assert.Contains(
            "metadata.name: Forbidden: 1 KafkaTopic still references this cluster",
            rejected.Error,
            StringComparison.Ordinal
        );
        (
            await Platform.Kubectl.RunAsync(
                default,
                "-n",
                "streaming",
                "annotate",
                "kafkacluster",
                Name,
                "gitopskafka.io/cascade=true"
            )
        ).EnsureSuccess();
        Assert.True((await GetLiveAsync(KeyOf("KafkaCluster", Name))).HasFinalizer(MetadataKeys.TeardownFinalizer));
        var eventsBefore = Platform.Events.All.Count;
        (
            await Platform.Kubectl.RunAsync(default, "-n", "streaming", "delete", "kafkacluster", Name, "--wait=false")
        ).EnsureSuccess();

        await Eventually.TrueAsync(
            async () => await Platform.Api.GetAsync(KeyOf("KafkaCluster", Name), default) is null,
            "the cluster to be deleted",
            TimeSpan.FromSeconds(90)
        );
        var deletion = await Eventually.GetAsync(
            () =>
                Task.FromResult(
                    EventsSince(eventsBefore)
                        .OfType<PlatformEvent.ChangeRequested>()
                        .FirstOrDefault(request => request.Resource.Name == Name)
                ),
            "the deletion in the audit log"
        );
        Assert.Equal((ChangeOperation.Delete, "kubectl"), (deletion.Operation, deletion.Cause.Kind));
        Assert.Empty(await ListGeneratedNamesAsync(ResourceType.StatefulSets, Name));
        await WaitForGeneratedObjectsDeletedAsync(Name);
    }

    private async Task WaitForAppliedAsync(int eventsBefore, string changeId) =>
        await Eventually.GetAsync(
            () =>
                Task.FromResult(
                    EventsSince(eventsBefore)
                        .OfType<PlatformEvent.ChangeApplied>()
                        .FirstOrDefault(applied => applied.ChangeId == changeId)
                ),
            $"{changeId} to be applied",
            TimeSpan.FromSeconds(90)
        );

    private PlatformEvent.ChangeRequested FindRequest(string kind, string name, ChangeOperation operation) =>
        EventsSince(0)
            .OfType<PlatformEvent.ChangeRequested>()
            .First(request =>
                request.Resource == ResourceKey.Of(kind, "streaming", name) && request.Operation == operation
            );

    private IEnumerable<PlatformEvent> EventsSince(int eventsBefore) =>
        Platform.Events.All.Skip(eventsBefore).Select(arrival => arrival.Envelope.Data);

    private async Task<TopicView?> DescribeTopicAsync() =>
        (await Platform.Admin.DescribeTopicsAsync([TopicName], default)).GetValueOrDefault(TopicName);
}
