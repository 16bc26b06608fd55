using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Compatibility;

/// <summary>Everything that outlives the processes of a release in the middle of an operation. Immutable.</summary>
/// <param name="Commits">The files of each commit, oldest first.</param>
/// <param name="Events">The records of the event topic.</param>
/// <param name="Offsets">The offsets of the worker's groups in that topic.</param>
internal sealed record OperationRecording(
    TimeSpan Time,
    ImmutableSortedDictionary<string, string>[] Commits,
    OperationRecording.Stored[] Objects,
    JsonElement[] Events,
    Dictionary<string, long> Offsets,
    RecordedKafka Kafka
)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        IgnoreReadOnlyProperties = true,
    };

    /// <summary>The pods that were created while the release itself completed the operation, sorted by name.</summary>
    public string[] LaterPods { get; init; } = [];

    public static OperationRecording Read(string file) =>
        JsonSerializer.Deserialize<OperationRecording>(File.ReadAllText(file), Json)!;

    public static OperationRecording Of(SimulationEnvironment environment, RecordedKafka kafka)
    {
        var git = environment.Repository;
        string[] groups = [SimulatedEventPump.Group, SimulatedEventPump.BlockGroup];
        var objects = environment.Kubernetes.Store.FindAll(live => live.Key.Type != ResourceType.Events);
        return new OperationRecording(
            environment.Clock.Elapsed,
            [.. git.HistoryOf(git.Head).Reverse().Select(past => git.PushOf(past.Commit.Sha).Files)],
            [.. objects.Select(live => new Stored(live.Key.Type, live.Json))],
            [.. environment.Bus.Records.Select(record => JsonElement.Parse(record.Bytes.Span))],
            groups.ToDictionary(group => group, environment.EventLog.OffsetOf),
            kafka
        );
    }

    public void Write(string file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllText(file, JsonSerializer.Serialize(this, Json) + "\n");
    }

    /// <summary>Fills an empty platform, without starting its processes.</summary>
    public async Task RestoreAsync(OperatedCluster cluster)
    {
        // A topic's ID follows from the order of creation, and the recording created the declared topics last.
        var declared = Objects
            .Where(stored => stored.Type.Kind == "KafkaTopic")
            .Select(stored => KubeObject.Of(stored.Type, stored.Json).Key.Name);
        var kafka = Kafka with { Topics = [.. Kafka.Topics.OrderBy(topic => declared.Contains(topic.Name))] };
        await kafka.RestoreAsync(cluster, Time);
        var store = cluster.Kubernetes.Store;
        // The simulated Kafka reads the ConfigMap and the PVCs of each new pod.
        foreach (var (type, json) in Objects.OrderBy(stored => stored.Type == ResourceType.Pods))
        {
            var live = KubeObject.Of(type, json);
            var managers = live.ToNode()["metadata"]!["managedFields"]?.AsArray() ?? [];
            var draft = new ObjectDraft(
                ObjectDraft.Copy(live),
                [.. managers.Select(entry => ManagedFieldsEntry.Read(entry!.AsObject()))]
            );
            Assert.True(store.TryCommit(live.Key, store.Find(live.Key), draft, out _));
        }

        cluster.Platform.RestoreCommits(Commits);
        var log = cluster.Platform.Environment.EventLog;
        await log.PublishAsync([.. Events.Select(Decode)], default);
        foreach (var (group, offset) in Offsets)
            log.Seek(group, offset);
    }

    private static PlatformEvent Decode(JsonElement json) =>
        Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(Encoding.UTF8.GetBytes(json.GetRawText()))).Envelope.Data;

    internal sealed record Stored(ResourceType Type, JsonElement Json);
}
