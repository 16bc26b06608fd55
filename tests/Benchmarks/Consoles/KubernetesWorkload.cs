using GitOpsKafka.Benchmarks.Commits;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>Writes resources and their statuses as a worker leaves them. Every hundredth topic has failed.</summary>
internal sealed class KubernetesWorkload(IKubernetesApi api, PlatformSize size)
{
    private const int Concurrency = 8;

    private static readonly ApplyOptions Options = new(MetadataKeys.FieldManager, Force: true);

    public async Task CreateAsync(CancellationToken cancellationToken)
    {
        const string Monitoring = """
              monitoring:
                canary: {enabled: true}
                objectives: {availability: "99.9", latencyP99: 250ms}
            """;
        var cluster = await ApplyAsync(CommitManifests.Cluster + Monitoring, isReady: true, cancellationToken);
        await api.ApplyAsync(
            SlaHistoryConfigMap.Render(cluster, CreateSlaHistory(), "1", null),
            Options,
            cancellationToken
        );

        string[] others =
        [
            Example("GitSource").Replace("namespace: streaming", "namespace: gitopskafka", StringComparison.Ordinal),
            Example("KafkaConnect"),
            Example("SchemaRegistry"),
            Example("KafkaBackup"),
            .. Enumerable.Range(0, size.Users).Select(user => CommitManifests.User(NameOf(user), Workload.Namespace)),
            .. Copies("KafkaConnector", "name: customers", size.Connectors),
            .. Copies("Schema", "name: orders.v1-value", size.Users, "-value"),
        ];
        var parallel = new ParallelOptions
        {
            MaxDegreeOfParallelism = Concurrency,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(others, parallel, async (yaml, token) =>
            await ApplyAsync(yaml, isReady: true, token)
        );
        await Parallel.ForAsync(0, size.Topics, parallel, async (topic, token) =>
            await ApplyTopicAsync(topic, CommitManifests.OneWeekMs, token)
        );
    }

    public Task ApplyTopicAsync(int number, long retentionMs, CancellationToken cancellationToken) =>
        ApplyAsync(
            CommitManifests.Topic(NameOf(number), Workload.Namespace, retentionMs),
            number % 100 != 99,
            cancellationToken
        );

    private static string NameOf(int number) => EventHistory.TopicOf(number).Name;

    private static string Example(string kind) =>
        File.ReadAllText(Path.Combine(Checkout.Root, "docs", "examples", $"{kind}.yaml"));

    private static IEnumerable<string> Copies(string kind, string nameLine, int count, string suffix = "")
    {
        var example = Example(kind);
        return Enumerable
            .Range(0, count)
            .Select(number => example.Replace(nameLine, $"name: {NameOf(number)}{suffix}", StringComparison.Ordinal));
    }

    /// <summary>Returns 30 days of probes, with every bucket of the stored format in use.</summary>
    private static SlaHistory CreateSlaHistory()
    {
        var now = TimeProvider.System.GetUtcNow();
        var random = new Random(1);
        var buckets = new List<SlaBucket>();
        for (var age = TimeSpan.Zero; age.TotalDays < 30; age += TimeSpan.FromSeconds(age.TotalHours < 1 ? 10 : 300))
        {
            var probes = Enumerable
                .Range(0, 10)
                .Select(_ => TimeSpan.FromMilliseconds(random.Next(3, 90)))
                .Select(latency =>
                    ProbeTotals.Of(new ProbeResult(now - age, 0, ProbeOutcome.Succeeded, latency, latency))
                );
            buckets.Add(SlaBucket.At(now - age, SlaHistory.FinestResolution, ProbeTotals.Sum(probes)));
        }

        return SlaHistory.Of(buckets).Compact(now);
    }

    private async Task<KubeObject> ApplyAsync(string yaml, bool isReady, CancellationToken cancellationToken)
    {
        var manifest = Workload.ParseResource("resource.yaml", yaml).Manifest;
        var json = manifest.ToNode();
        json["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = Workload.Commit.SourceLabel };
        json["metadata"]!["annotations"] = new JsonObject
        {
            [MetadataKeys.Commit] = Workload.Commit.Sha,
            [MetadataKeys.DesiredHash] = new string('b', 64),
            [MetadataKeys.Sequence] = "1",
        };
        var live = await api.ApplyAsync(KubeObject.Of(manifest.Key.Type, json), Options, cancellationToken);
        var conditions = new JsonArray(ConditionOf(live, "Ready", isReady, isReady));
        if (!isReady)
            conditions.Add(ConditionOf(live, "Stalled", isTrue: true, isReady));
        var status = new JsonObject { ["observedGeneration"] = live.Generation, ["conditions"] = conditions };
        return await api.ApplyStatusAsync(live.ToApplyPatch("status", status), Options, cancellationToken);
    }

    private static JsonObject ConditionOf(KubeObject live, string type, bool isTrue, bool isReady) =>
        new()
        {
            ["type"] = type,
            ["status"] = isTrue ? "True" : "False",
            ["reason"] = isReady ? "Succeeded" : "RefusedByKafka",
            ["message"] = isReady ? "The resource matches its manifest." : "Kafka rejected the value.",
            ["observedGeneration"] = live.Generation,
            ["lastTransitionTime"] = "2026-03-01T12:00:00Z",
        };
}
