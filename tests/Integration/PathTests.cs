using GitOpsKafka.Tests.Support.Tracing;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the whole path from a commit to a changed cluster on real servers.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "MainPath")]
public sealed class PathTests(LivePlatform platform, ITestOutputHelper output)
{
    [SkippableFact]
    public async Task Pushed_cluster_and_topic_become_ready_and_are_recorded_in_the_audit_log()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await platform.PushAsync(
            new Dictionary<string, string?>
            {
                ["clusters/orders.yaml"] = Manifests.Cluster("orders"),
                ["topics/orders.yaml"] = Manifests.Topic("orders.v1"),
            },
            "Create orders"
        );

        try
        {
            await Eventually.TrueAsync(
                async () => await IsReadyAsync("kafkacluster", "orders"),
                "KafkaCluster orders to be Ready"
            );
            await Eventually.TrueAsync(
                async () => await IsReadyAsync("kafkatopic", "orders.v1"),
                "KafkaTopic orders.v1 to be Ready"
            );
        }
        catch (Exception)
        {
            output.WriteLine(platform.Reconciler.Log);
            output.WriteLine(platform.Worker.Log);
            throw;
        }

        Assert.Equal(
            "3",
            await platform.Kubectl.GetAsync(
                default,
                "get",
                "-n",
                "streaming",
                "statefulset",
                "orders-brokers",
                "-o",
                "jsonpath={.spec.replicas}"
            )
        );
        var report = AuditLogVerifier.Verify(await platform.AuditLog.ReadSnapshotAsync());
        Assert.True(report.IsIntact, string.Join('\n', report.Findings.Select(finding => finding.Describe())));
        var projection = await platform.AuditLog.ReadProjectionAsync();
        Assert.Empty(projection.Open);
        await AssertPushIsTracedAsync(platform.Collector);
    }

    /// <summary>Pushes another topic, and follows its trace through both processes.</summary>
    private async Task AssertPushIsTracedAsync(OtlpReceiver collector)
    {
        const string Resource = "KafkaTopic/streaming/traced.v1";
        var files = new Dictionary<string, string?> { ["topics/traced.yaml"] = Manifests.Topic("traced.v1") };
        var sha = await platform.PushAsync(files, "Add a topic");

        var change = await collector.WaitForAsync(span => span.Attribute("gitopskafka.resource") == Resource);
        var path = await collector.WaitForPathAsync(change);

        // The periodic poll can find the commit in the moment before the webhook arrives. It then starts the trace.
        var hookCameFirst = path[0].Name == "push";
        if (!hookCameFirst)
        {
            await collector.WaitForAsync(span =>
                span is { Name: "poll", ParentId.Length: > 0 } && span.Attribute("vcs.ref.head.revision") == sha
            );
        }

        path = path[(hookCameFirst ? 1 : 0)..];
        Assert.Equal(
            ["poll", "reconcile", "publish", "handle event", "create KafkaTopic"],
            path.Select(span => span.Name)
        );
        Assert.Equal(("gitopskafka-reconciler", "gitopskafka-worker"), (path[0].Service, change.Service));
        Assert.Equal(
            ["fetch", "render", "validate", "reconcile"],
            collector.ChildrenOf(path[0]).Select(span => span.Name)
        );
        Assert.Equal(
            ("applied", sha),
            (change.Attribute("gitopskafka.change.outcome"), change.Attribute("vcs.ref.head.revision"))
        );
        Assert.Contains(collector.ChildrenOf(change), span => span.Name == "step");
        var sent = string.Concat(collector.Requests.Select(request => request.Body));
        Assert.DoesNotContain(platform.Repository.HttpsUrl, sent, StringComparison.Ordinal);
    }

    private async Task<bool> IsReadyAsync(string kind, string name)
    {
        var run = await platform.Kubectl.RunAsync(default, "-n", "streaming", "get", kind, name, "-o", "json");
        if (run.ExitCode != 0)
            return false;
        var json = JsonElement.Parse(run.Output);
        return json.TryGetProperty("status", out var status)
            && status.TryGetProperty("conditions", out var conditions)
            && conditions
                .EnumerateArray()
                .Any(condition =>
                    condition.GetProperty("type").ValueEquals("Ready")
                    && condition.GetProperty("status").ValueEquals("True")
                );
    }
}
