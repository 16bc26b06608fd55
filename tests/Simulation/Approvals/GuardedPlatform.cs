using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;
using Files = System.Collections.Immutable.ImmutableSortedDictionary<string, string>;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>
/// A secured cluster with default settings, whose topic has records and a reader. It has no approver.
/// </summary>
internal sealed class GuardedPlatform(SimulatedPlatform platform)
{
    public const string Month = "2592000000";
    public const string Day = "86400000";
    public const string Hour = "3600000";

    public const string ClusterFile = "kafka/cluster.yaml";
    public const string TopicFile = "kafka/topics/ledger.yaml";
    public const string UserFile = "kafka/users/billing.yaml";

    /// <summary>The simulation starts on January 1, 2026.</summary>
    public const string Until = " until 2026-01-31";

    public const string ClusterYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata:
          name: main
          namespace: streaming
        spec:
          version: 4.2.1
          brokers:
            replicas: 3
            storage:
              volumes: [{id: 0, size: 10Gi}]
          internalTls: true
          authorization: {type: simple}
          listeners:
            - name: tls
              port: 9093
              tls: true
              authentication: {type: mtls}
          config:
            log.retention.ms: 1209600000

        """;

    public const string TopicYaml = $"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata:
          name: ledger
          namespace: streaming
        spec:
          clusterRef:
            name: main
          partitions: 2
          config:
            retention.ms: {Month}

        """;

    /// <summary>The name of a topic that has the retention of its cluster.</summary>
    public const string InheritingTopic = "receipts";

    public const string InheritingTopicYaml = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: {{InheritingTopic}}, namespace: streaming}
        spec: {clusterRef: {name: main}, partitions: 1}

        """;

    public const string UserYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata:
          name: billing
          namespace: streaming
        spec:
          clusterRef: {name: main}
          authentication: {type: mtls}
          acls:
            - {resource: {type: topic, name: ledger}, operations: [Read]}

        """;

    public static ResourceKey Cluster { get; } = ResourceKey.Of("KafkaCluster", "streaming", "main");

    public static ResourceKey Topic { get; } = ResourceKey.Of("KafkaTopic", "streaming", "ledger");

    public static ResourceKey User { get; } = ResourceKey.Of("KafkaUser", "streaming", "billing");

    public static Files Original { get; } =
        Files.Empty.Add(ClusterFile, ClusterYaml).Add(TopicFile, TopicYaml).Add(UserFile, UserYaml);

    public SimulatedPlatform Platform => platform;

    public Files Head { get; private set; } = Original;

    public SimulatedKafkaCluster Kafka => platform.Environment.Kafka.Cluster(Cluster);

    public bool HasTopic => Kafka.Topics.Find(Topic.Name) is not null;

    public string? Retention => Kafka.Topics.Find(Topic.Name)!.Config.GetValueOrDefault("retention.ms");

    /// <summary>The records of the approvals, oldest first.</summary>
    public IEnumerable<KafkaOperation> Records =>
        from live in platform.Environment.Kubernetes.Store.List(ResourceType.KafkaOperations, null).Items
        let record = KafkaOperation.Read(live)!
        where record.Spec.Type == ApprovalOperation.Instance.Name
        orderby record.Status.Since
        select record;

    public static void Run(Func<GuardedPlatform, Task> scenario) => SimulatedPlatform.Run(seed: 1, async platform =>
        {
            platform.HasApprover = false;
            var guarded = new GuardedPlatform(platform);
            await guarded.PushAsync(Original);
            guarded.Kafka.SetTraffic(Topic.Name, recordsPerSecond: 5, since: platform.Environment.Clock.GetUtcNow());
            guarded.Kafka.SetGroup(new SimulatedGroup("billing", [Topic.Name]));
            await platform.WaitAsync(TimeSpan.FromMinutes(1));
            await scenario(guarded);
            Assert.Empty(platform.Violations);
            return true;
        });

    public static string WithApproval(string yaml, string value) =>
        yaml.Replace(
            "metadata:\n",
            $"metadata:\n  annotations:\n    {MetadataKeys.Approve}: {value}\n",
            StringComparison.Ordinal
        );

    public static string TopicWith(string retention) => TopicYaml.Replace(Month, retention, StringComparison.Ordinal);

    /// <param name="content">Null to remove the file.</param>
    public Task CommitAsync(string file, string? content) =>
        PushAsync(content is null ? Head.Remove(file) : Head.SetItem(file, content));

    public async Task PushAsync(Files files)
    {
        Head = files;
        await platform.PushAsync(new HistoryStep("Edit the manifests", files));
        await WaitAsync();
    }

    /// <summary>Adds a topic with records that has no manifest.</summary>
    public Task AddInheritingTopicAsync()
    {
        Kafka.Topics.Create(InheritingTopic, 1, 3, ImmutableDictionary<string, string>.Empty);
        return ProduceAsync(InheritingTopic);
    }

    public Task ProduceAsync(string topic)
    {
        Kafka.SetTraffic(topic, recordsPerSecond: 5, since: platform.Environment.Clock.GetUtcNow());
        return WaitAsync(1);
    }

    public Task WaitAsync(double minutes = 3) => platform.WaitAsync(TimeSpan.FromMinutes(minutes));

    public async Task AnnotateAsync(ResourceKey key, string? value, string name = MetadataKeys.Approve)
    {
        var patch = new JsonObject
        {
            ["metadata"] = new JsonObject { ["annotations"] = new JsonObject { [name] = value } },
        };
        await platform.Environment.Kubernetes.PatchAsync(ResourceKinds.ObjectOf(key), patch, "kubectl", default);
        await WaitAsync();
    }

    public void SetRetention(string value) =>
        Kafka.Topics.AlterConfig(Topic.Name, new Dictionary<string, string?> { ["retention.ms"] = value });

    public KubeObject? Find(ResourceKey key) =>
        platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(key))?.Object;

    public BlockReason? BlockOf(ResourceKey key) => ReportedBlock.Of(Find(key)!)?.Reason;

    /// <summary>Returns the value in the line that the status asks for.</summary>
    public string SuggestionOf(ResourceKey key) =>
        BlockOf(key)!.Explanation.Split($"{MetadataKeys.Approve}: \"")[1].Split('"')[0];
}
