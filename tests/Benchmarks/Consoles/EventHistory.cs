using System.Security.Cryptography;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>
/// Generates the audit log of a platform over time: a commit that creates all topics, many small commits, drift,
/// rolling restarts, rejected commits and manual changes, and at the end a commit that changes every topic.
/// </summary>
internal sealed class EventHistory(int topics)
{
    /// <summary>A tenth of the events are in this namespace, which the limited viewer may not read.</summary>
    private const string OtherNamespace = "payments";

    private const int EventsPerChange = 3;

    private static readonly string[] Authors = ["Ada Lovelace", "Grace Hopper", "Alan Turing", "Barbara Liskov"];

    private readonly Random _random = new(1);
    private long _sequence;

    public static ResourceKey Cluster { get; } = ResourceKey.Of("KafkaCluster", Workload.Namespace, "orders");

    /// <summary>The topic that drifts again and again, and so has the longest history.</summary>
    public static ResourceKey BusiestTopic { get; } = TopicOf(0);

    public Commit LastCommit { get; private set; } = Workload.Commit;

    public string LastRestartId { get; private set; } = "";

    public static ResourceKey TopicOf(int number) =>
        ResourceKey.Of("KafkaTopic", Workload.Namespace, $"orders-{number:00000}");

    /// <summary>Returns the given number of events, or a few more, but at least those of the two large commits.</summary>
    public IEnumerable<PlatformEvent> Generate(int count)
    {
        var all = Enumerable.Range(0, topics).Select(TopicOf).ToList();
        var remaining = count - (2 * ((topics * EventsPerChange) + 1));
        foreach (var data in CommitOf("Add the topics", all, ChangeOperation.Create))
            yield return data;
        while (remaining > 0)
        {
            foreach (var data in NextActivity())
            {
                remaining--;
                yield return data;
            }
        }

        foreach (var data in CommitOf("Raise the retention of all topics", all, ChangeOperation.Update))
            yield return data;
    }

    /// <summary>Returns the events of a commit that changes the given topics.</summary>
    public IEnumerable<PlatformEvent> CommitOf(string subject, List<ResourceKey> keys, ChangeOperation operation)
    {
        LastCommit = NextCommit(subject);
        yield return new PlatformEvent.RevisionObserved(LastCommit, topics, []);
        var requests = keys.ConvertAll(key => RequestOf(key, operation, new Cause.FromCommit(LastCommit)));
        foreach (var data in requests.Concat(requests.SelectMany(OutcomeOf)))
            yield return data;
    }

    private IEnumerable<PlatformEvent> NextActivity() =>
        _random.Next(100) switch
        {
            < 70 => SmallCommit(Workload.Namespace),
            < 80 => SmallCommit(OtherNamespace),
            < 90 => Drift(),
            < 96 => [ManualChange()],
            < 99 => [new PlatformEvent.RevisionRejected(NextCommit("Add a topic"), ["topics.yaml:7:3: unknown field"])],
            _ => RollingRestart(),
        };

    private IEnumerable<PlatformEvent> SmallCommit(string @namespace)
    {
        var keys = Enumerable
            .Range(0, _random.Next(1, 8))
            .Select(_ => ResourceKey.Of("KafkaTopic", @namespace, TopicOf(_random.Next(topics)).Name))
            .Distinct()
            .ToList();
        return CommitOf($"Tune the retention of {keys[0].Name} (#{_sequence})", keys, ChangeOperation.Update);
    }

    private IEnumerable<PlatformEvent> Drift()
    {
        var request = RequestOf(
            BusiestTopic,
            ChangeOperation.Restore,
            new Cause.FromDrift(LastCommit, ["kubectl-edit"])
        );
        var drift = new PlatformEvent.DriftDetected(
            request.ChangeId,
            BusiestTopic,
            LastCommit,
            ["kubectl-edit"],
            request.Deltas
        );
        return [drift, request, .. OutcomeOf(request)];
    }

    private PlatformEvent.AdmissionReviewed ManualChange() =>
        new(NextId(), true, TopicOf(_random.Next(topics)), "UPDATE", "oidc:ada", ["system:authenticated"], false, []);

    private IEnumerable<PlatformEvent> RollingRestart()
    {
        LastCommit = NextCommit("Give the brokers more memory");
        yield return new PlatformEvent.RevisionObserved(LastCommit, topics, []);
        var request = RequestOf(Cluster, ChangeOperation.Update, new Cause.FromCommit(LastCommit)) with
        {
            Effects = [new EffectData("restartNodes", "restart 6 nodes, one at a time", RiskClass.Restart)],
        };
        LastRestartId = request.ChangeId;
        yield return request;
        yield return new PlatformEvent.ChangeStarted(request.ChangeId, Cluster, "gitopskafka-worker-0", 1);
        for (var node = 1; node <= 6; node++)
            yield return new PlatformEvent.ChangeProgressed(request.ChangeId, Cluster, $"restart node {node}", node, 6);
        yield return new PlatformEvent.ChangeApplied(request.ChangeId, Cluster, ["restart 6 nodes"], 240_000, false)
        {
            Clients = new ClientImpactData(720, 0, 0, 100, _random.Next(20, 400), 0),
        };
    }

    private PlatformEvent.ChangeRequested RequestOf(ResourceKey key, ChangeOperation operation, Cause cause)
    {
        var retentionMs = _random.Next(1, 700) * 3_600_000L;
        var manifest = $$"""
            {
              "apiVersion": "{{ResourceKinds.ApiVersion}}", "kind": "{{key.Kind}}",
              "metadata": {"name": "{{key.Name}}", "namespace": "{{key.Namespace}}"},
              "spec": {
                "clusterRef": {"name": "orders"}, "partitions": 1, "replicationFactor": 1,
                "config": {"cleanup.policy": "delete", "retention.ms": {{retentionMs}} }
              }
            }
            """;
        var delta = new FieldDelta(
            "spec.config[retention.ms]",
            JsonSerializer.SerializeToElement(604_800_000),
            JsonSerializer.SerializeToElement(retentionMs)
        );
        return new PlatformEvent.ChangeRequested(
            NextId(),
            Hash($"plan/{LastCommit.Sha}"),
            operation,
            key,
            CauseData.Of(cause),
            [delta],
            [
                new EffectData("applyObject", $"update {key}", RiskClass.Safe),
                new EffectData(
                    "alterTopicConfig",
                    $"set on topic {key.Name}: retention.ms={retentionMs}",
                    RiskClass.Safe
                ),
            ],
            JsonElement.Parse(manifest)
        );
    }

    private IEnumerable<PlatformEvent> OutcomeOf(PlatformEvent.ChangeRequested request)
    {
        var (id, key) = (request.ChangeId, request.Resource);
        yield return new PlatformEvent.ChangeStarted(id, key, "gitopskafka-worker-0", 1);
        if (_random.Next(200) == 0)
            yield return new PlatformEvent.ChangeFailed(
                id,
                key,
                "RefusedByKafka",
                "Kafka rejected the value.",
                false,
                1
            );
        else
            yield return new PlatformEvent.ChangeApplied(
                id,
                key,
                [.. request.Effects.Select(effect => effect.Summary)],
                _random.Next(20, 200),
                false
            );
    }

    private Commit NextCommit(string subject)
    {
        var name = Authors[_random.Next(Authors.Length)];
        var author = $"{name} <{name.Split(' ')[0].ToLowerInvariant()}@example.com>";
        return Workload.Commit with
        {
            Sha = NextId(),
            Author = author,
            Committer = author,
            Message = $"{subject}\n\nThe team that owns the data has agreed to this change.\n",
            Sequence = _sequence,
        };
    }

    private string NextId() => Hash($"{++_sequence}");

    private static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(text)))[..40];
}
