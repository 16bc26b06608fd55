using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>The cluster <c>orders</c> with two topics, on a simulated installation with all loops.</summary>
internal sealed class OperatedCluster(SimulatedPlatform platform)
{
    public static ResourceKey Key { get; } = ResourceKey.Of(KafkaCluster.KindName, "streaming", "orders");

    public SimulatedPlatform Platform => platform;

    public SimulatedKubernetes Kubernetes => platform.Environment.Kubernetes;

    public SimulatedKafkaCluster Kafka => platform.Environment.Kafka.Cluster(Key);

    public IKafkaAdmin Admin => platform.Environment.Kafka.For(Key);

    public KubeObject Live => Find(ResourceKinds.Clusters, Key.Name)!;

    public string Status => Live.At("status").ToString()!;

    public IReadOnlyList<AutomaticAction> Actions =>
        ResourceJson.Read<KafkaCluster>(Live.Json).Status?.Automation?.Actions ?? [];

    public IEnumerable<PlatformEvent.ChangeRequested> AutomaticChanges =>
        platform.Events.OfType<PlatformEvent.ChangeRequested>().Where(request => request.Cause.Kind == "automatic");

    public IEnumerable<string> Steps =>
        platform.Events.OfType<PlatformEvent.ChangeProgressed>().Select(progress => progress.Step);

    public IEnumerable<PartitionMove> Moves =>
        platform.Events.OfType<PlatformEvent.ChangeProgressed>().SelectMany(step => step.Moves ?? []);

    /// <param name="spec">The fields of the first spec, as the entries of a YAML map. The version is optional.</param>
    public static void Run(string spec, Func<OperatedCluster, Task> scenario) =>
        SimulatedPlatform.Run(1, async platform =>
        {
            var cluster = new OperatedCluster(platform);
            await cluster.ApplyAsync(spec);
            await cluster.CreateTopicAsync("orders.v1", partitions: 12, replicas: 3);
            await cluster.CreateTopicAsync("clicks", partitions: 7, replicas: 2);
            await scenario(cluster);
            Assert.True(platform.Violations.Count == 0, cluster.Describe());
            return true;
        });

    public Task CreateTopicAsync(string name, int partitions, int replicas)
    {
        var config = new Dictionary<string, string> { ["min.insync.replicas"] = $"{Math.Max(1, replicas - 1)}" };
        return Admin.CreateTopicAsync(name, partitions, replicas, config, default);
    }

    public Task<PlanPreview> PlanAsync(string spec) => platform.PlanAsync(FilesOf(spec));

    public Task<string> PushAsync(string spec) =>
        platform.PushAsync(new HistoryStep("Edit the cluster", FilesOf(spec)));

    /// <summary>Pushes a spec, and waits until the cluster is ready and nothing is left to do.</summary>
    public async Task ApplyAsync(string spec)
    {
        await PushAsync(spec);
        await AssertConvergesAsync();
    }

    public async Task AssertConvergesAsync()
    {
        await WaitUntilAsync(() =>
            Find(ResourceKinds.Clusters, Key.Name)?.Status.Commit == platform.Environment.Repository.Head
            && Live.IsConditionTrue("Ready")
        );
        Assert.True(await platform.SettleAsync(), Describe());
        Assert.True((await platform.FindProblemsAsync()).IsEmpty, Describe());
        Assert.Empty(platform.Events.OfType<PlatformEvent.DriftDetected>());
    }

    public async Task WaitUntilAsync(Func<bool> condition, int minutes = 20)
    {
        for (var deadline = platform.Elapsed + TimeSpan.FromMinutes(minutes); !condition(); )
        {
            if (platform.Elapsed > deadline)
                Assert.Fail(Describe());
            await platform.WaitAsync(TimeSpan.FromSeconds(1));
        }
    }

    public Task WaitAsync(int minutes) => platform.WaitAsync(TimeSpan.FromMinutes(minutes));

    public Task AnnotateAsync(string name, string value) =>
        Kubernetes.ApplyAsync(
            Live.ToApplyPatch("metadata", new JsonObject { ["annotations"] = new JsonObject { [name] = value } }),
            new ApplyOptions("kubectl-annotate"),
            default
        );

    /// <summary>Stores the record of an automatic action, as an earlier worker could have left it.</summary>
    public Task StoreRequestAsync(OperationType type, object parameters, object? state = null)
    {
        var feature = type == ClusterRequest.Grow ? AutomationFeature.VolumeGrowth : AutomationFeature.SelfHealing;
        var action = new Advice(type, parameters, $"{type.Name} {parameters}", "of a test", AutomationMode.Apply);
        var now = Platform.Environment.Clock.GetUtcNow();
        var record = action.Open(feature, action.ToAction(feature, now).Since, Live, ObservedState.Unknown)!.Record;
        if (state is not null)
            record = record with { Status = record.Status.WithState(state) with { Phase = OperationPhase.Running } };
        return Kubernetes.ApplyAsync(record.ToObject(), new ApplyOptions(MetadataKeys.FieldManager), default);
    }

    public Task ApproveAsync(string result) => AnnotateAsync(MetadataKeys.Approve, $"{result} until 2099-01-01");

    /// <summary>Suspends or resumes either the cluster or its source.</summary>
    public Task SuspendAsync(bool isSource, bool isSuspended)
    {
        var live = isSource ? Kubernetes.Store.Find(RepositoryConfigMap.KeyIn("gitopskafka"))!.Object : Live;
        var annotations = new JsonObject { [MetadataKeys.Suspend] = isSuspended ? "true" : "false" };
        var patch = live.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations });
        return Kubernetes.ApplyAsync(patch, new ApplyOptions("kubectl-suspend"), default);
    }

    public KubeObject? Find(ResourceType type, string name) =>
        Kubernetes.Store.Find(new ObjectKey(type, Key.Namespace, name))?.Object;

    public KubeObject? Pod(string name) => Find(ResourceType.Pods, $"orders-{name}");

    public ImmutableArray<KubeObject> All(ResourceType type) => Kubernetes.Store.List(type, Key.Namespace).Items;

    public string[] NamesOf(ResourceType type, string part) =>
        [.. All(type).Select(live => live.Key.Name).Where(name => name.Contains(part)).Order(StringComparer.Ordinal)];

    public string[] UidsOf(ResourceType type) => [.. All(type).Select(live => live.Uid).Order(StringComparer.Ordinal)];

    public static ImmutableSortedDictionary<string, string> FilesOf(string spec) =>
        ImmutableSortedDictionary
            .Create<string, string>(StringComparer.Ordinal)
            .Add(
                "orders.yaml",
                $$"""
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaCluster
                metadata: {name: orders, namespace: streaming}
                spec: {{OpenCluster.Complete($"{{ {VersionOf(spec)} {spec.ReplaceLineEndings(" ")} }}")}}
                """
            );

    private string Describe()
    {
        var events = platform.Events.TakeLast(12).Select(data => $"{data.EventType} {EventText.Describe(data)}");
        var conditions = Find(ResourceKinds.Clusters, Key.Name)
            ?.Status.Conditions.Select(condition => $"{condition.Type} {condition.Reason}: {condition.Message}");
        return string.Join(
            '\n',
            [
                .. platform.Violations.Take(1),
                .. events,
                .. conditions ?? [],
                .. conditions is null ? [] : Actions.Select(action => $"{action}"),
            ]
        );
    }

    private static string VersionOf(string spec) =>
        spec.Contains("version:") ? "" : $"version: {(spec.Contains("zookeeper") ? "3.9.2" : "4.3.1")},";
}
