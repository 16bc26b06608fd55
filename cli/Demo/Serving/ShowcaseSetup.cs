using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>
/// Builds the platform of <c>demo --serve</c> with real commits, and causes one problem of each type: a rejected
/// commit, a blocked change, drift and a failed connector.
/// </summary>
internal sealed class ShowcaseSetup(
    ShowcasePlatform platform,
    AuditIndex audit,
    IDemoTimeline timeline,
    CancellationToken cancellationToken
)
{
    /// <exception cref="DemoFailedException">A step did not have its expected result.</exception>
    public async Task RunAsync()
    {
        await AddAsync("Create the Kafka clusters", Showcase.Ada, Showcase.OrdersFile, Showcase.ClickstreamFile);
        await GenerateHistoryAsync(Showcase.Orders, brokers: 6);
        await GenerateHistoryAsync(Showcase.Clickstream, brokers: 3);
        await ReadyAsync(Showcase.Orders, Showcase.Clickstream);
        await AddAsync(
            "Add the topics and users of the shop",
            Showcase.Grace,
            "topics/orders.yaml",
            "topics/clickstream.yaml",
            Showcase.InvoicesFile,
            "users/teams.yaml"
        );
        await AddAsync(
            "Add schemas, connectors and backups",
            Showcase.Alan,
            "services/schemas.yaml",
            "services/connect.yaml",
            "services/backup.yaml",
            "services/restore.yaml"
        );
        await ReadyAsync([Showcase.Topic("notifications.v1"), .. Showcase.Services]);
        await ApplyBlockedProxyAsync();
        await KeepDriftAsync();
        await RejectAndFixAsync();
        platform
            .Connects.Group(Showcase.Connect)
            .FailTask(
                Showcase.FailingConnector.Name,
                "java.nio.file.AccessDeniedException: /data/supplier-stock.jsonl"
            );
    }

    private async Task GenerateHistoryAsync(ResourceKey cluster, int brokers)
    {
        var key = ResourceKinds.ObjectOf(cluster);
        await UntilAsync(key, _ => true, $"{cluster} to be created");
        var live = await platform.Kubernetes.GetAsync(key, cancellationToken);
        var history = GeneratedSlaHistory.Before(platform.Time.GetUtcNow(), brokers, new Random(brokers));
        var configMap = SlaHistoryConfigMap.Render(live!, history, writeId: "demo", stored: null);
        await platform.Kubernetes.ApplyAsync(configMap, new ApplyOptions("demo"), cancellationToken);
    }

    private async Task RejectAndFixAsync()
    {
        await AddAsync("Add a topic for refunds", Showcase.Grace, Showcase.RefundsFile);
        var corrected = Showcase
            .Manifest(Showcase.RefundsFile)
            .Replace(
                "min.insync.replicas: 4",
                "min.insync.replicas: 2\n    retention.ms: 604800000",
                StringComparison.Ordinal
            );
        platform.Git.Write(Showcase.RefundsFile, corrected);
        await PushAsync("Fix min.insync.replicas of the refunds topic", Showcase.Grace);
    }

    /// <summary>
    /// The cluster has no listener for the proxy. It is applied with kubectl, because a blocked change in Git would
    /// also count against every commit of the user.
    /// </summary>
    private Task<KubeObject> ApplyBlockedProxyAsync()
    {
        var key = new ObjectKey(ResourceKinds.Get(RestProxy.KindName).Type, Showcase.Orders.Namespace, "partners");
        var spec = new JsonObject
        {
            ["clusterRef"] = new JsonObject { ["name"] = Showcase.Orders.Name },
            ["authentication"] = new JsonObject { ["type"] = "none" },
        };
        var proxy = DemoManifests.CreateObject(key, spec);
        return platform.ApplyAsUserAsync(proxy, new ApplyOptions("kubectl"), cancellationToken);
    }

    /// <summary>The reconciler does not revert the drift of a suspended resource, so it stays visible.</summary>
    private async Task KeepDriftAsync()
    {
        var topic = ResourceKinds.ObjectOf(Showcase.Topic("notifications.v1"));
        var annotations = new JsonObject { [MetadataKeys.Suspend] = "true" };
        var suspension = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
        await platform.Simulated.PatchAsync(topic, suspension, MetadataKeys.CliManager, cancellationToken);
        await platform.EditRetentionAsync(topic, TimeSpan.FromDays(3), cancellationToken);
    }

    private Task AddAsync(string message, string author, params string[] files)
    {
        foreach (var file in files)
            platform.Git.Write(file, Showcase.Manifest(file));
        return PushAsync(message, author);
    }

    /// <summary>Waits until the audit log has the commit, because the reconciler skips a superseded one.</summary>
    private Task PushAsync(string message, string author)
    {
        timeline.Write($"  {author}: {message}", StatusLevel.Inactive);
        var sha = platform.Push(message, author);
        var filter = new CommitFilter { Sha = sha };
        return DemoWait.UntilAsync(
            () => Task.FromResult(audit.Commits(Viewer.Unrestricted, filter, 0, 1).Total > 0),
            $"the reconciler to read the commit \"{message}\"",
            platform.StepTimeout,
            cancellationToken
        );
    }

    private async Task ReadyAsync(params ResourceKey[] resources)
    {
        foreach (var resource in resources)
            await UntilAsync(
                ResourceKinds.ObjectOf(resource),
                live => live.IsConditionTrue("Ready"),
                $"{resource} to be Ready"
            );
    }

    private Task UntilAsync(ObjectKey key, Func<KubeObject, bool> condition, string description) =>
        DemoWait.UntilAsync(
            async () => await platform.Kubernetes.GetAsync(key, cancellationToken) is { } live && condition(live),
            description,
            platform.StepTimeout,
            cancellationToken
        );
}
