namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the life cycle of a cluster and of a topic when every change comes from a commit.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "MainPath")]
public sealed class ChangeTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    [SkippableFact]
    public Task Commits_scale_out_reconfigure_and_upgrade_a_cluster() =>
        RunOnPlatformAsync(async () =>
        {
            await using var history = StatusHistory.Watch(Platform, KeyOf("KafkaCluster", "payments"));
            await PushAndWaitAsync(history, Manifests.Cluster("payments"), "Create payments");

            await PushAndWaitAsync(
                history,
                Manifests.Cluster("payments", brokers: 5),
                "Scale payments to five brokers"
            );
            Assert.Equal(
                5,
                GetSpecField(await GetLiveAsync(KeyOf(ResourceType.StatefulSets, "payments-brokers")), "replicas")
                    .GetInt32()
            );
            Assert.Equal(
                5,
                (await GetLiveAsync(KeyOf("KafkaCluster", "payments"))).At("status", "readyBrokers")?.GetInt32()
            );

            var pods = await GetPodUidsAsync();
            var change = await PushAndWaitAsync(
                history,
                Manifests.Cluster(
                    "payments",
                    brokers: 5,
                    config: "default.replication.factor: 3, min.insync.replicas: 2, log.retention.hours: 72"
                ),
                "Keep records for three days"
            );
            await AssertRollingRestartAsync(change, pods, "spec.config");

            pods = await GetPodUidsAsync();
            change = await PushAndWaitAsync(
                history,
                Manifests.Cluster(
                    "payments",
                    brokers: 5,
                    version: "4.3.1",
                    config: "default.replication.factor: 3, min.insync.replicas: 2, log.retention.hours: 72"
                ),
                "Upgrade payments to 4.3.1"
            );
            Assert.Contains(change.Effects, effect => effect.Kind == "upgradeVersion");
            await AssertRollingRestartAsync(change, pods, "version 4.2.1 → 4.3.1");
            Assert.Equal(
                "4.3.1",
                (await GetLiveAsync(KeyOf("KafkaCluster", "payments"))).At("status", "version")?.GetString()
            );

            history.Print(Output);
            Assert.Empty(history.Contradictions);
            await AssertEventReasonsAsync("payments", "ChangeStarted", "Progressing", "ChangeApplied");
        });

    [SkippableFact]
    public Task Commits_expand_protect_and_delete_a_topic() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Files(("ledger/cluster.yaml", Manifests.Cluster("ledger")), ("ledger/topic.yaml", Topic(3))),
                "Create ledger"
            );
            await WaitForReadyAsync("KafkaTopic", "ledger.entries");

            await Platform.PushAsync(
                Files(("ledger/topic.yaml", Topic(6, "retention.ms: 60000"))),
                "More partitions, less retention"
            );
            await Eventually.TrueAsync(
                async () =>
                    await DescribeTopicAsync() is { Partitions.Length: 6 } topic
                    && topic.Config.GetValueOrDefault("retention.ms") == "60000",
                "6 partitions in Kafka"
            );
            await WaitForReadyAsync("KafkaTopic", "ledger.entries");

            var sha = await Platform.PushAsync(
                Files(("ledger/topic.yaml", Topic(2, "retention.ms: 60000"))),
                "Fewer partitions"
            );
            await AssertBlockedAsync(sha, "PartitionsCannotDecrease");
            Assert.Equal(6, (await DescribeTopicAsync())?.Partitions.Length);

            await Platform.PushAsync(
                Files(("ledger/topic.yaml", Topic(6, "retention.ms: 60000", isProtected: true))),
                "Protect the ledger"
            );
            await Eventually.TrueAsync(
                async () =>
                    (await GetLiveAsync(KeyOf("KafkaTopic", "ledger.entries")))
                        .At("spec", "deletionProtection")
                        ?.ValueKind == JsonValueKind.True,
                "deletion protection to be enabled"
            );
            await WaitForReadyAsync("KafkaTopic", "ledger.entries");
            sha = await Platform.PushAsync(Files(("ledger/topic.yaml", null)), "Delete the ledger");
            await AssertBlockedAsync(sha, "DeletionProtected");
            Assert.NotNull(await DescribeTopicAsync());

            await Platform.PushAsync(
                Files(("ledger/topic.yaml", Topic(6, "retention.ms: 60000"))),
                "Unprotect the ledger"
            );
            await Eventually.TrueAsync(
                async () =>
                    (await GetLiveAsync(KeyOf("KafkaTopic", "ledger.entries")))
                        .At("spec", "deletionProtection")
                        ?.ValueKind != JsonValueKind.True,
                "deletion protection to be disabled"
            );
            await WaitForReadyAsync("KafkaTopic", "ledger.entries");
            await AssertEventReasonsAsync("ledger.entries", "ChangeStarted", "ChangeApplied");
            sha = await Platform.PushAsync(Files(("ledger/topic.yaml", null)), "Delete the ledger for good");
            await Eventually.TrueAsync(
                async () => await Platform.Api.GetAsync(KeyOf("KafkaTopic", "ledger.entries"), default) is null,
                "the KafkaTopic to be deleted",
                TimeSpan.FromSeconds(60)
            );
            Assert.Null(await DescribeTopicAsync());
            var request = await Platform.Events.WaitForAsync<PlatformEvent.ChangeRequested>(
                request => request.Cause.Commit.Sha == sha && request.Resource.Name == "ledger.entries",
                "the delete request"
            );
            Assert.Equal(ChangeOperation.Delete, request.Operation);
            await Platform.Events.WaitForAsync<PlatformEvent.ChangeApplied>(
                applied => applied.ChangeId == request.ChangeId,
                "the outcome of the delete request"
            );
        });

    /// <summary>Pushes the manifest, then waits until the change has been applied and the cluster is Ready.</summary>
    private async Task<PlatformEvent.ChangeRequested> PushAndWaitAsync(
        StatusHistory history,
        string manifest,
        string message
    )
    {
        history.AddMarker(message);
        var sha = await Platform.PushAsync(Files(("payments/cluster.yaml", manifest)), message);
        var request = await Platform.Events.WaitForAsync<PlatformEvent.ChangeRequested>(
            request => request.Cause.Commit.Sha == sha && request.Resource.Name == "payments",
            $"the request of \"{message}\""
        );
        await Platform.Events.WaitForAsync<PlatformEvent.ChangeApplied>(
            applied => applied.ChangeId == request.ChangeId,
            $"the outcome of \"{message}\"",
            TimeSpan.FromSeconds(120)
        );
        await WaitForReadyAsync("KafkaCluster", "payments");
        Output.WriteLine($"{message}: {string.Join("; ", request.Effects.Select(effect => effect.Summary))}");
        return request;
    }

    /// <summary>
    /// Asserts that every pod was replaced once, one at a time, controllers first, for the given reason.
    /// </summary>
    private async Task AssertRollingRestartAsync(
        PlatformEvent.ChangeRequested change,
        Dictionary<string, string> before,
        string reason
    )
    {
        var steps = Platform
            .Events.All.Select(arrival => arrival.Envelope.Data)
            .OfType<PlatformEvent.ChangeProgressed>()
            .Where(step => step.ChangeId == change.ChangeId && step.Copying is null)
            .ToList();
        steps.ForEach(step => Output.WriteLine($"  {step.Step} ({step.Done} of {step.Total})"));
        Assert.All(steps, step => Assert.Contains(reason, step.Step));
        string[] order =
        [
            .. Enumerable.Range(0, 3).Select(pod => $"payments-controllers-{pod}"),
            .. Enumerable.Range(0, 5).Select(pod => $"payments-brokers-{pod}"),
        ];
        Assert.Equal(order, steps.Select(step => step.Step.Split(' ')[1]));
        Assert.Equal(Enumerable.Range(1, 8), steps.Select(step => step.Done));
        Assert.Equal(8, steps[^1].Total);
        var after = await GetPodUidsAsync();
        Assert.All(before, pod => Assert.NotEqual(pod.Value, after[pod.Key]));
    }

    private async Task<Dictionary<string, string>> GetPodUidsAsync() =>
        (
            await Platform.Api.ListAsync(ResourceType.Pods, "streaming", "gitopskafka.io/cluster=payments", default)
        ).Items.ToDictionary(pod => pod.Key.Name, pod => pod.Uid);

    private async Task AssertBlockedAsync(string sha, string code)
    {
        var (actualCode, explanation) = await Eventually.GetAsync(
            () => Task.FromResult(FindRejection(sha)),
            $"the change to be blocked with reason {code}",
            TimeSpan.FromSeconds(60)
        );
        Output.WriteLine($"{actualCode}: {explanation}");
        // The webhook rejects the worker's writes like those of any other client.
        Assert.True(
            actualCode == code || explanation.Contains("[KT-08]", StringComparison.Ordinal),
            $"{actualCode}: {explanation}"
        );
    }

    /// <summary>
    /// Returns the reason and message with which the commit was rejected. The reconciler blocks the change if it knows
    /// the state of the topic in Kafka. Otherwise the worker queries Kafka and fails the change.
    /// </summary>
    private Tuple<string, string>? FindRejection(string sha)
    {
        var events = Platform.Events.All.Select(arrival => arrival.Envelope.Data).ToList();
        var requests = events
            .OfType<PlatformEvent.ChangeRequested>()
            .Where(request => request.Cause.Commit.Sha == sha && request.Resource.Name == "ledger.entries")
            .Select(request => request.ChangeId)
            .ToHashSet();
        return events
            .Select(data =>
                data switch
                {
                    PlatformEvent.ChangeBlocked blocked
                        when blocked.Cause.Commit.Sha == sha && blocked.Resource.Name == "ledger.entries" =>
                        Tuple.Create(blocked.Reason.Code, blocked.Reason.Explanation),
                    PlatformEvent.ChangeFailed failed when requests.Contains(failed.ChangeId) => Tuple.Create(
                        failed.Reason,
                        failed.Message
                    ),
                    _ => null,
                }
            )
            .FirstOrDefault(rejection => rejection is not null);
    }

    private async Task<TopicView?> DescribeTopicAsync() =>
        (await Platform.Admin.DescribeTopicsAsync(["ledger.entries"], default)).GetValueOrDefault("ledger.entries");

    private static string Topic(int partitions, string config = "", bool isProtected = false) =>
        Manifests
            .Topic("ledger.entries", partitions, config)
            .Replace("name: orders", "name: ledger", StringComparison.Ordinal)
            .Replace(
                "  partitions:",
                $"  deletionProtection: {(isProtected ? "true" : "false")}\n  partitions:",
                StringComparison.Ordinal
            );
}
