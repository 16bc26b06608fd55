using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Groups;

/// <summary>
/// A simulated installation with an external cluster. Its topic has three partitions of 100 records, of which the group
/// has read 50.
/// </summary>
internal sealed class GroupPlatform(SimulatedPlatform platform)
{
    public const string Topic = "legacy.orders";
    public const string Group = "reader.legacy.orders";

    public SimulatedPlatform Platform => platform;

    /// <summary>Further fields of the cluster's spec in the next commits.</summary>
    public string ClusterSpec { get; set; } = "";

    /// <summary>The name of the cluster's resource in the next commits.</summary>
    public string ClusterName { get; set; } = "legacy";

    /// <summary>Whether Git has the cluster. Otherwise the first reset is preceded by a commit that adds it.</summary>
    public bool HasCluster { get; set; }

    /// <summary>The key of the KafkaGroup in the next commits.</summary>
    public ResourceKey Key { get; set; } = ResourceKey.Of(KafkaGroup.KindName, "streaming", Group);

    public SimulatedKafkaCluster Kafka =>
        platform.Environment.Kafka.Cluster(SimulatedServers.KeyOfKafkaAt(ExternalHosts.Kafka));

    public string Offsets =>
        string.Join(' ', Kafka.Topics.Find(Topic)!.Partitions.Select(partition => partition.Records.Committed[Group]));

    /// <summary>The number of writes with which the worker has moved the group.</summary>
    public int Moves => platform.Writes.Count(write => write is { Detail: "set-group-offsets", HadEffect: true });

    public KubeObject? Live => platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(Key))?.Object;

    public OffsetResetStatus? Result => GroupStatus.Read(Live)?.OffsetReset;

    public string? Reason =>
        GroupStatus.Read(Live)?.Conditions?.FirstOrDefault(condition => condition.Type == "Ready")?.Reason;

    public int Requests => platform.Events.Count(found => found is PlatformEvent.ChangeRequested && found.About == Key);

    /// <summary>The lines of the audit log that have previous offsets.</summary>
    public IEnumerable<string> AuditedMoves =>
        platform
            .Events.OfType<PlatformEvent.OperationDecided>()
            .DistinctBy(found => found.EventId)
            .SelectMany(found => found.Details);

    public static void Run(Func<GroupPlatform, Task> scenario) => SimulatedPlatform.Run(seed: 1, async platform =>
        {
            platform.HasApprover = false;
            await scenario(new GroupPlatform(platform));
            Assert.Empty(platform.Violations);
            return true;
        });

    /// <summary>Returns the field <c>offsetReset</c>. The simulation starts on January 1, 2026.</summary>
    public static string Reset(string id, string to = "earliest", string until = "2026-01-31", string topic = Topic) =>
        $"offsetReset: {{id: {id}, until: '{until}', topics: [{{name: {topic}, to: {to}}}]}}";

    /// <summary>Pushes a commit, and waits until the platform is at rest.</summary>
    /// <inheritdoc cref="PushAsync"/>
    public async Task CommitAsync(string? spec, string others = "")
    {
        await PushAsync(spec, others);
        Assert.True(await platform.SettleAsync(), "the platform does not come to rest");
    }

    /// <param name="spec">The fields of the KafkaGroup in YAML's flow style; null to remove its manifest.</param>
    /// <param name="others">Further manifests.</param>
    public async Task PushAsync(string? spec, string others = "")
    {
        if (!HasCluster && spec?.Contains("offsetReset", StringComparison.Ordinal) == true)
            await CommitAsync(spec: null);

        HasCluster = true;
        var cluster = Manifest(
            ResourceKey.Of("ExternalKafkaCluster", "streaming", ClusterName),
            $"connection: {{bootstrapServers: '{ExternalHosts.Kafka}:9092'}}, {ManagedServer.Complete(ClusterSpec)}"
        );
        if (ClusterSpec.Contains("allowDataLoss", StringComparison.Ordinal))
            cluster = cluster.Replace("metadata: {", $"metadata: {{{SimulatedApprover.OfDataLoss}, ");
        var text = cluster + (spec is null ? "" : Dependent(Key, spec, ClusterName)) + others;
        await platform.PushAsync(
            new HistoryStep("Edit the group", ImmutableSortedDictionary<string, string>.Empty.Add("kafka.yaml", text))
        );
    }

    public static string Dependent(ResourceKey key, string spec, string cluster = "legacy") =>
        Manifest(key, $"clusterRef: {{kind: ExternalKafkaCluster, name: {cluster}, namespace: streaming}}, {spec}");

    /// <summary>Commits offsets in the first partitions as a consumer does, which replaces their metadata.</summary>
    public void Consume(params long[] offsets) =>
        Assert.True(
            Kafka.Groups.TrySetOffsets(
                Group,
                offsets
                    .Index()
                    .ToDictionary(
                        entry => new PartitionId(Topic, entry.Index),
                        entry => new StoredOffset(entry.Item, null)
                    )
            )
        );

    public void StartMember() => Kafka.SetGroup(new SimulatedGroup(Group, []));

    public void StopMember() => Kafka.DeleteGroup(Group);

    private static string Manifest(ResourceKey key, string spec) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{key.Kind}}
            metadata: {name: {{key.Name}}, namespace: {{key.Namespace}} }
            spec: { {{spec}} }

            """;
}
