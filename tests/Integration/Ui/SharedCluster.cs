using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Tests.Support.Events;
using static GitOpsKafka.Tests.Support.Events.HistoryLog;

namespace GitOpsKafka.Tests.Integration.Ui;

/// <summary>
/// The simulated cluster <c>streaming/shared</c> with the tenants <c>shop</c> and <c>rival</c>. Everything that
/// <c>shop</c> must not see contains <see cref="Marker"/>. Not thread-safe.
/// </summary>
internal sealed class SharedCluster
{
    public const string Marker = "hush";
    public const string PolicyMessage = "Ask the platform team if you need more.";
    public const string Sha = "0123456789abcdef0123456789abcdef01234567";

    private const string ClusterSpec = $$"""
        "version": "4.2.1", "brokers": { "replicas": 1 },
        "authorization": { "superUsers": ["hush-admin"] },
        "listeners": [
          { "name": "clients", "port": 9093, "tls": true, "authentication": { "type": "scram-sha-512" } }],
        "tenants": [
          { "namespaces": ["shop"], "topicPrefixes": ["shop."], "readableTopicPrefixes": ["catalog.public."],
            "groupPrefixes": ["shop."], "userPrefixes": ["shop-"] },
          { "namespaces": ["rival", "hush-jobs"], "topicPrefixes": ["rival.", "catalog.", "hush."],
            "readableTopicPrefixes": ["shop."], "groupPrefixes": ["rival."], "userPrefixes": ["rival-"] }],
        "policies": [
          { "name": "teams", "scope": "Tenant", "message": "{{PolicyMessage}}",
            "topics": { "partitions": { "max": 12 }, "storageBudget": "500Gi" } },
          { "name": "hush-policy", "scope": "Tenant", "tenants": ["rival"], "message": "hush-message",
            "requiredLabels": ["hush-label"], "topics": { "storageBudget": "70Gi" } }]
        """;

    private const string Reference = """ "clusterRef": { "name": "shared", "namespace": "streaming" } """;

    private static readonly ApplyOptions Options = new("test", Force: true);

    private readonly TimeProvider _time;

    public SharedCluster(TimeProvider time)
    {
        _time = time;
        Kubernetes = new SimulatedKubernetes(time, new Random(1));
        Kafka = new SimulatedKafka(Kubernetes, time, TimeSpan.Zero);
    }

    public static ResourceKey Key { get; } = ResourceKey.Parse("KafkaCluster/streaming/shared");

    public SimulatedKubernetes Kubernetes { get; }

    public SimulatedKafka Kafka { get; }

    public async Task CreateAsync()
    {
        await StartBrokerAsync();
        await AddTopicAsync("shop", "shop.orders", owner: "shop");
        await AddTopicAsync("shop", "shop.orders.dlq", owner: "shop");
        await AddTopicAsync("rival", "rival.hush-topic");
        await AddTopicAsync("rival", "catalog.public.prices");
        await AddTopicAsync("rival", "catalog.public.hush-unread");
        await AddTopicAsync("streaming", "hush-platform");
        await AddTopicAsync("streaming", "shop.hush-platform");
        await AddUserAsync("shop", "shop-web", "Read", "shop.orders", "catalog.public.prices");
        await AddUserAsync("shop", "shop-checkout", "Write", "shop.orders");
        await AddUserAsync("rival", "rival-hush-user", "Read", "shop.orders", "rival.hush-topic");
        await AddUserAsync("streaming", "hush-mirror", "Read", "*");
        AddGroup("shop.web", "shop.orders", "catalog.public.prices");
        // This group still has offsets from a grant that was revoked.
        AddGroup("shop.reports", "shop.orders", "rival.hush-topic");
        AddGroup("rival.hush-group", "shop.orders", "rival.hush-topic");
        AddGroup("hush-mirror", "shop.orders", "hush-platform");
    }

    /// <summary>Records a commit of each team, one of the platform team, and one that changes both teams.</summary>
    public void WriteHistory(AuditIndex index)
    {
        var log = new HistoryLog(index) { Now = _time.GetUtcNow().AddHours(-1) };
        var own = ResourceKey.Parse("KafkaTopic/shop/shop.orders");
        var other = ResourceKey.Parse("KafkaTopic/rival/rival.hush-topic");
        log.Apply(RequestOf(log.Observe("hush-platform", "hush <hush@example.com>"), Key));
        log.Apply(RequestOf(log.Observe("Add the orders"), own, 2, ChangeOperation.Create));
        var shared = log.Observe("Grow all topics");
        log.Apply(RequestOf(shared, own));
        log.Apply(RequestOf(shared, other));
        var hidden = log.Observe("hush-commit", "hush <hush@example.com>");
        log.Fail(RequestOf(hidden, other), "hush-failure");
        log.Drift(hidden, own);
        index.ReportLive();
    }

    private async Task StartBrokerAsync()
    {
        var cluster = await ApplyAsync(
            Key,
            ClusterSpec,
            owner: "hush-owner",
            """ "listeners": [{ "name": "clients", "bootstrapServers": "shared-bootstrap.streaming.svc:9093" }], """
        );
        var rendered = ClusterRenderer.Render(ResourceJson.Read<KafkaCluster>(cluster.Json), cluster.Uid);
        var brokers = rendered.Single(child => child.Key.Type == ResourceType.StatefulSets);
        brokers = await Kubernetes.ApplyAsync(brokers, Options, default);
        await StoreAsync(
            ResourceType.Pods,
            $$"""
            { "apiVersion": "v1", "kind": "Pod",
              "metadata": { "namespace": "streaming", "name": "shared-brokers-0",
                "labels": { "{{MetadataKeys.Cluster}}": "shared", "{{MetadataKeys.Role}}": "combined" },
                "ownerReferences": [{ "apiVersion": "apps/v1", "kind": "StatefulSet", "name": "{{brokers.Key.Name}}",
                                      "uid": "{{brokers.Uid}}" }] },
              "spec": { "nodeName": "hush-node", "containers": [{ "name": "kafka", "image": "kafka",
                "securityContext": {"runAsNonRoot": true, "allowPrivilegeEscalation": false,
                  "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"} } }] } }
            """,
            """{ "conditions": [{ "type": "Ready", "status": "True" }] }"""
        );
    }

    private async Task AddTopicAsync(string @namespace, string name, string owner = "hush-owner")
    {
        await ApplyAsync(
            ResourceKey.Of("KafkaTopic", @namespace, name),
            $$"""
            {{Reference}}, "partitions": 2, "replicationFactor": 1, "config": { "retention.bytes": 1073741824 }
            """,
            owner
        );
        await Kafka.For(Key).CreateTopicAsync(name, 2, 1, new Dictionary<string, string>(), default);
        Kafka.Cluster(Key).SetTraffic(name, 10, _time.GetUtcNow().AddHours(-2));
    }

    private async Task AddUserAsync(string @namespace, string name, string operation, params string[] topics)
    {
        var acls = topics.Select(topic =>
            $$"""{ "resource": { "type": "topic", "name": "{{topic}}" }, "operations": ["{{operation}}"] }"""
        );
        var live = await ApplyAsync(
            ResourceKey.Of("KafkaUser", @namespace, name),
            $$"""{{Reference}}, "authentication": { "type": "scram-sha-512" }, "acls": [{{string.Join(',', acls)}}]""",
            @namespace == "shop" ? "shop" : "hush-owner"
        );
        await Kafka.For(Key).AddAclsAsync(name, [.. AclBinding.Of(ResourceJson.Read<KafkaUser>(live.Json))], default);
    }

    /// <summary>Each group is 1,290 records behind in each topic. Its client ID contains its ID.</summary>
    private void AddGroup(string id, params string[] topics) =>
        Kafka.Cluster(Key).SetGroup(new SimulatedGroup(id, topics) { Delay = _ => TimeSpan.FromMinutes(1) });

    /// <param name="status">Further fields of the status, each followed by a comma.</param>
    private Task<KubeObject> ApplyAsync(ResourceKey key, string spec, string owner, string status = "") =>
        StoreAsync(
            ResourceKinds.Get(key.Kind).Type,
            $$"""
            { "apiVersion": "{{ResourceKinds.ApiVersion}}", "kind": "{{key.Kind}}",
              "metadata": { "namespace": "{{key.Namespace}}", "name": "{{key.Name}}",
                "labels": { "owner": "{{owner}}", "{{MetadataKeys.Source}}": "{{MetadataKeys.SourceLabelOf(Source)}}" },
                "annotations": { "{{MetadataKeys.Commit}}": "{{Sha}}" } },
              "spec": { {{spec}} } }
            """,
            $$"""
            { {{status}} "observedGeneration": 1,
              "lastApplied": { "source": "{{MetadataKeys.SourceLabelOf(Source)}}", "fileCommit": "{{Sha}}",
                "repository": "https://github.example.com/{{owner}}/kafka.git", "branch": "main",
                "file": "kafka/{{key.Name}}.yaml" },
              "conditions": [{ "type": "Ready", "status": "True", "reason": "Applied", "message": "for {{owner}}" }] }
            """
        );

    private async Task<KubeObject> StoreAsync(ResourceType type, string json, string status)
    {
        var live = await Kubernetes.ApplyAsync(KubeObject.Of(type, JsonNode.Parse(json)!), Options, default);
        var patch = live.ToApplyPatch("status", JsonNode.Parse(status)!.AsObject());
        return await Kubernetes.ApplyStatusAsync(patch, Options, default);
    }
}
