using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Sla;
using GitOpsKafka.Ui.Pages.Resources;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

/// <summary>
/// A console with the cluster <c>streaming/orders</c>, which has three brokers. Kafka is polled only when a test calls
/// <see cref="PollAsync"/>.
/// </summary>
public abstract partial class ResourceConsole : IAsyncLifetime, IDisposable
{
    protected const string ClusterUrl = "/clusters/streaming/orders";
    protected const string Markup = "<img src=x onerror=alert(1)>";

    private static readonly TimeSpan LagInterval = TimeSpan.FromSeconds(30);
    private static readonly ApplyOptions Options = new("test", Force: true);

    private readonly CancellationTokenSource _stop = new();
    private Task _histories = Task.CompletedTask;
    private KubeObject _brokers = null!;

    protected static ResourceKey Orders { get; } = ResourceKey.Parse("KafkaCluster/streaming/orders");

    private protected UiTestHost Host { get; private set; } = null!;

    protected KubeObject Cluster { get; private set; } = null!;

    protected IKafkaAdmin Admin => Host.Kafka.For(Orders);

    protected SimulatedKafkaCluster Kafka => Host.Kafka.Cluster(Orders);

    protected DateTimeOffset Now => Host.Time.GetUtcNow();

    public async Task InitializeAsync()
    {
        Host = await UiTestHost.StartAsync(services =>
            services.Remove(services.Single(service => service.ImplementationType == typeof(ResourceLoops)))
        );
        _histories = Host.Services.GetRequiredService<SlaHistoryCache>().RunAsync(_stop.Token);
        await ApplyClusterAsync();
        var rendered = ClusterRenderer.Render(ResourceJson.Read<KafkaCluster>(Cluster.Json), Cluster.Uid);
        _brokers = await StoreAsync(rendered.Single(child => child.Key.Type == ResourceType.StatefulSets));
        await SetNewestRevisionAsync("r1");
        for (var broker = 0; broker < 3; broker++)
            await SetPodAsync(broker, "r1");
    }

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await _histories;
        await Host.DisposeAsync();
    }

    public void Dispose()
    {
        _stop.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Returns the text of an element with one space between its words and its parts.</summary>
    protected static string TextOf(IElement? element) =>
        Spaces().Replace(string.Join(' ', element!.Descendants<IText>().Select(text => text.Data)), " ").Trim();

    /// <summary>Returns the rows of the table in an element, with the cells separated by <c>|</c>.</summary>
    protected static List<string> RowsOf(IParentNode page, string selector) =>
        [.. page.QuerySelectorAll($"{selector} tbody tr").Select(row => string.Join('|', row.Children.Select(TextOf)))];

    protected static string Ready(string status = "True", string reason = "Applied", string message = "in sync") =>
        $$"""{ "type": "Ready", "status": "{{status}}", "reason": "{{reason}}", "message": "{{message}}" }""";

    /// <param name="spec">Further fields of the spec, each followed by a comma.</param>
    protected async Task ApplyClusterAsync(
        string spec = """ "authorization": { "superUsers": ["admin"] }, """,
        string? conditions = null,
        string metadata = ""
    )
    {
        var nodes = Enumerable
            .Range(0, 3)
            .Select(id =>
                $$"""
                    { "pod": "orders-brokers-{{id}}", "id": {{id}}, "role": "combined", "state": "Ready",
                      "rack": "zone-{{id % 2}}" }
                    """
            );
        Cluster = await ApplyAsync(
            "KafkaCluster/streaming/orders",
            $$""" {{spec}} "version": "4.2.1", "brokers": { "replicas": 3 } """,
            $""" "readyBrokers": 3, "nodes": [{string.Join(',', nodes)}], "conditions": [{conditions ?? Ready()}] """,
            metadata
        );
    }

    /// <param name="metadata">Further fields of the metadata, each followed by a comma.</param>
    protected Task<KubeObject> ApplyAsync(string resource, string spec, string? status = null, string metadata = "")
    {
        var key = ResourceKey.Parse(resource);
        return Host.ApplyAsync(
            $$"""
            { "kind": "{{key.Kind}}",
              "metadata": { {{metadata}} "namespace": "{{key.Namespace}}", "name": "{{key.Name}}" },
              "spec": { {{spec}} },
              "status": { {{status ?? $"\"conditions\": [{Ready()}]"}} } }
            """
        );
    }

    /// <summary>Creates a KafkaTopic and its topic in Kafka.</summary>
    protected async Task AddTopicAsync(string name, int partitions = 2)
    {
        await ApplyAsync(
            $"KafkaTopic/streaming/{name}",
            $$""" "clusterRef": { "name": "orders" }, "partitions": {{partitions}}, "replicationFactor": 3 """
        );
        await Admin.CreateTopicAsync(name, partitions, 3, new Dictionary<string, string>(), CancellationToken.None);
    }

    /// <summary>Adds a group that is a constant time behind. Two partitions receive 21.5 records per second.</summary>
    protected void AddGroup(string id, string topic, int secondsBehind)
    {
        Kafka.SetTraffic(topic, 10, Now.AddHours(-1));
        Kafka.SetGroup(new SimulatedGroup(id, [topic]) { Delay = _ => TimeSpan.FromSeconds(secondsBehind) });
    }

    /// <summary>Lets time pass, and polls the state and the lag of the cluster.</summary>
    /// <param name="after">By default, one lag interval.</param>
    protected async Task PollAsync(TimeSpan? after = null)
    {
        Host.Time.Advance(after ?? LagInterval);
        var poller = Host.Services.GetRequiredService<KafkaStatePoller>();
        poller.Watch(Viewer.Unrestricted, Orders);
        await poller.AdvanceAsync(_stop.Token);
        var settings = ResourceJson.Read<KafkaCluster>(Cluster.Json).ConsumerLag()!;
        var snapshot = await new ClusterLagReader(Admin, Host.Time).ReadAsync(settings, _stop.Token);
        Host.Services.GetRequiredService<ConsumerGroups>().Record(Orders, snapshot, settings);
    }

    protected async Task SetNewestRevisionAsync(string revision)
    {
        var status = new JsonObject { ["observedGeneration"] = _brokers.Generation, ["updateRevision"] = revision };
        await WaitForCacheAsync(
            await Host.Kubernetes.ApplyStatusAsync(_brokers.ToApplyPatch("status", status), Options, _stop.Token)
        );
    }

    protected async Task SetPodAsync(int broker, string revision, bool isReady = true)
    {
        var json = JsonElement.Parse(
            $$"""
            { "apiVersion": "v1", "kind": "Pod",
              "metadata": { "namespace": "streaming", "name": "orders-brokers-{{broker}}",
                "labels": { "{{MetadataKeys.Cluster}}": "orders", "{{MetadataKeys.Role}}": "combined",
                            "controller-revision-hash": "{{revision}}" },
                "ownerReferences": [{ "apiVersion": "apps/v1", "kind": "StatefulSet", "name": "orders-brokers",
                                      "uid": "{{_brokers.Uid}}" }] },
              "spec": { "nodeName": "node-{{broker}}", "containers": [{ "name": "kafka", "image": "kafka" }] } }
            """
        );
        var pod = await StoreAsync(KubeObject.Of(ResourceType.Pods, json));
        var condition = new JsonObject { ["type"] = "Ready", ["status"] = isReady ? "True" : "False" };
        var status = pod.ToApplyPatch("status", new JsonObject { ["conditions"] = new JsonArray(condition) });
        await WaitForCacheAsync(await Host.Kubernetes.ApplyStatusAsync(status, Options, _stop.Token));
    }

    protected Task<KubeObject> StoreAsync(KubeObject desired) =>
        Host.Kubernetes.ApplyAsync(desired, Options, _stop.Token);

    /// <summary>Returns the page and the JSON of a view, for checking that neither contains something.</summary>
    protected async Task<string> BothFormsAsync(string url, HttpStatusCode expected = HttpStatusCode.OK) =>
        await Host.GetTextAsync(url, expected) + await Host.GetTextAsync($"/api/v1{url}", expected);

    protected Task WaitForCacheAsync(KubeObject live) => Host.Caches.WaitForAsync(live);

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
