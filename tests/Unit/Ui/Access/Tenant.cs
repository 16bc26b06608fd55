using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>
/// A team with one resource of every kind, a running Kafka cluster and a history. Its namespace and its resources have
/// the team's name. Its statuses, events, commits and Kafka data contain its marker, followed by their subject.
/// </summary>
internal sealed class Tenant
{
    private static readonly ApplyOptions Options = new("test", Force: true);

    private static readonly Dictionary<string, string> ExampleSpecs = ResourceKinds.All.ToDictionary(
        kind => kind.Name,
        kind => ReadExampleSpec(kind.Name)
    );

    private readonly List<AuditLogRecord> _records;

    /// <param name="log">Creates the events, which reach the console only in <see cref="PlantAsync"/>.</param>
    /// <param name="shared">A commit that changes the topics of several teams.</param>
    public Tenant(string name, string marker, HistoryLog log, Commit shared)
    {
        (Name, Marker) = (name, marker);
        var first = log.Records.Count;
        Commit = HistoryLog.CommitOf($"{marker}-commit subject\n\n{marker}-commit body", $"{marker}-commit <a@b.c>");
        log.Publish(new PlatformEvent.RevisionObserved(Commit, 11, []));
        foreach (var kind in ResourceKinds.All)
        {
            var key = KeyOf(kind.Name);
            var text = $"{marker}-{kind.Name}";
            log.Apply(HistoryLog.RequestOf(Commit, key, partitions: 4, ChangeOperation.Create));
            log.Fail(HistoryLog.RequestOf(Commit, key, partitions: 5), $"{text} failed");
            log.Publish(new PlatformEvent.AdmissionReviewed($"{key}", false, key, "UPDATE", text, [], false, []));
        }

        var topic = KeyOf("KafkaTopic");
        log.Apply(HistoryLog.RequestOf(shared, topic, partitions: 6));
        log.Drift(Commit, topic);
        var cause = CauseData.Of(new Cause.FromCommit(Commit));
        var blocked = ResourceKey.Of("KafkaTopic", name, $"{name}-blocked");
        var reason = new BlockReason("DeletionProtected", $"{marker}-KafkaTopic is blocked");
        log.Publish(
            new PlatformEvent.ChangeBlocked(HistoryLog.Hash(name), ChangeOperation.Create, blocked, cause, reason, [])
        );
        ChangeId = log.Start(HistoryLog.RequestOf(Commit, Cluster, partitions: 7));
        EventId = IdOf(log.Records[^2]);
        _records = [.. log.Records.Skip(first)];
    }

    public string Name { get; }

    public string Marker { get; }

    public Commit Commit { get; }

    /// <summary>A change of the cluster that is in progress.</summary>
    public string ChangeId { get; }

    /// <summary>The request of that change.</summary>
    public string EventId { get; }

    public string Group => $"{Name}-consumers";

    private ResourceKey Cluster => KeyOf(KafkaCluster.KindName);

    /// <summary>Returns the id that the URL of an event contains.</summary>
    public static string IdOf(AuditLogRecord record) =>
        EventFacts.Of(record, EventCodec.Decode(record.Bytes)).Id.ToString("x16", CultureInfo.InvariantCulture);

    public ResourceKey KeyOf(string kind) => ResourceKey.Of(kind, Name, Name);

    /// <summary>Creates the team's data, and returns when the console has all of it. The clock does not advance.</summary>
    public async Task PlantAsync(HostedConsole console)
    {
        foreach (var kind in ResourceKinds.All)
            await ApplyAsync(console, kind.Name, "failed");
        await StartKafkaAsync(console);
        var operation = new KafkaOperation
        {
            Spec = new()
            {
                Type = "flash",
                Description = $"{Marker}-KafkaGroup flash",
                Resource = $"{KeyOf("KafkaGroup")}",
                Parent = $"{Cluster}",
                Commit = Commit.Sha,
            },
            Status = new() { Since = console.Time.GetUtcNow(), ApprovalReason = "it is risky" },
        };
        await WaitForCacheAsync(console, await console.Kubernetes.ApplyAsync(operation.ToObject(), Options, default));
        _records.ForEach(console.Get<AuditIndex>().Add);
    }

    /// <summary>Applies the resource of a kind with a failure in its status.</summary>
    public async Task ApplyAsync(HostedConsole console, string kind, string failure)
    {
        var type = ResourceKinds.Get(kind).Type;
        var labels = new JsonObject { [MetadataKeys.Source] = MetadataKeys.SourceLabelOf(KeyOf("GitSource")) };
        var manifest = new JsonObject
        {
            ["apiVersion"] = type.ApiVersion,
            ["kind"] = kind,
            ["metadata"] = new JsonObject
            {
                ["namespace"] = Name,
                ["name"] = Name,
                ["labels"] = labels,
            },
            ["spec"] = SpecOf(kind),
        };
        var live = await console.Kubernetes.ApplyAsync(KubeObject.Of(type, manifest), Options, default);
        var status = JsonNode.Parse(
            $$"""
            { "observedGeneration": {{live.Generation}}, "conditions": [
              { "type": "Ready", "status": "False", "reason": "RefusedByKafka", "message": "{{Marker}}-{{kind}} {{failure}}" } ] }
            """
        )!;
        await SetStatusAsync(console, live, status.AsObject());
    }

    private JsonObject SpecOf(string kind)
    {
        const string OneBroker = """{ "version": "4.2.1", "brokers": { "replicas": 1 }, "authorization": {} }""";
        var spec = JsonNode.Parse(kind == KafkaCluster.KindName ? OneBroker : ExampleSpecs[kind])!.AsObject();
        foreach (var (_, reference) in spec.Where(field => field.Key.EndsWith("Ref", StringComparison.Ordinal)))
            reference!["name"] = Name;
        return spec;
    }

    private async Task StartKafkaAsync(HostedConsole console)
    {
        var live = (await console.Kubernetes.GetAsync(ResourceKinds.ObjectOf(Cluster), default))!;
        var rendered = ClusterRenderer.Render(ResourceJson.Read<KafkaCluster>(live.Json), live.Uid);
        var brokers = await console.Kubernetes.ApplyAsync(
            rendered.Single(child => child.Key.Type == ResourceType.StatefulSets),
            Options,
            default
        );
        var pod = JsonNode.Parse(
            $$"""
            { "apiVersion": "v1", "kind": "Pod",
              "metadata": { "namespace": "{{Name}}", "name": "{{Name}}-brokers-0",
                "labels": { "{{MetadataKeys.Cluster}}": "{{Name}}", "{{MetadataKeys.Role}}": "combined" },
                "ownerReferences": [
                  { "apiVersion": "apps/v1", "kind": "StatefulSet", "name": "{{brokers.Key.Name}}", "uid": "{{brokers.Uid}}" }] },
              "spec": { "nodeName": "node", "containers": [{ "name": "kafka", "image": "kafka" }] } }
            """
        )!;
        await SetStatusAsync(
            console,
            await console.Kubernetes.ApplyAsync(KubeObject.Of(ResourceType.Pods, pod), Options, default),
            JsonNode.Parse("""{ "conditions": [{ "type": "Ready", "status": "True" }] }""")!.AsObject()
        );

        var admin = console.Kafka.For(Cluster);
        string[] topics = [Name, $"{Marker}-KafkaCluster-topic"];
        foreach (var topic in topics)
        {
            await admin.CreateTopicAsync(topic, 1, 1, new Dictionary<string, string>(), default);
            console.Kafka.Cluster(Cluster).SetTraffic(topic, 10, console.Time.GetUtcNow().AddHours(-1));
        }

        foreach (var group in new[] { Group, $"{Marker}-KafkaCluster-group" })
            console.Kafka.Cluster(Cluster).SetGroup(new SimulatedGroup(group, [.. topics]));
        await console.Get<KafkaStatePoller>().AdvanceAsync(default);
        var settings = new LagSettings(TimeSpan.FromSeconds(30));
        var lag = await new ClusterLagReader(admin, console.Time).ReadAsync(settings, default);
        console.Get<ConsumerGroups>().Record(Cluster, lag, settings);
    }

    private static async Task SetStatusAsync(HostedConsole console, KubeObject live, JsonObject status)
    {
        live = await console.Kubernetes.ApplyStatusAsync(live.ToApplyPatch("status", status), Options, default);
        await WaitForCacheAsync(console, live);
    }

    private static Task WaitForCacheAsync(HostedConsole console, KubeObject live) =>
        console.Get<WatchCaches>().WaitForAsync(live);

    private static string ReadExampleSpec(string kind)
    {
        var yaml = File.ReadAllText(Path.Combine(Checkout.Root, "docs", "examples", $"{kind}.yaml"));
        var (roots, _, _) = ComposedYaml.Parse(yaml, 1, ManifestLimits.Default, new AliasBudget(1_000));
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer))
            roots.Single().WriteTo(writer);
        return JsonNode.Parse(buffer.ToArray())!["spec"]!.ToJsonString();
    }
}
