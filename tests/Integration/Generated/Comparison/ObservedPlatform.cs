using System.IO.Compression;
using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Worker.Undeclared;

namespace GitOpsKafka.Tests.Integration.Generated.Comparison;

/// <summary>Records an <see cref="Observation"/> of each plan and each rest of a platform. Not thread-safe.</summary>
/// <param name="hosts">The external servers that the history uses. The others are not observed.</param>
internal sealed partial class ObservedPlatform(IGeneratedPlatform inner, IReadOnlySet<string> hosts)
    : IGeneratedPlatform
{
    private static readonly PlatformSnapshot NoObjects = new(ImmutableSortedDictionary<string, JsonElement>.Empty);

    private readonly List<string> _commits = [];
    private readonly HashSet<string> _cleanedTopics = [];
    private int _observedEvents;
    private int _observedWrites;

    public List<Observation> Observations { get; } = [];

    public TimeSpan Elapsed => inner.Elapsed;

    public IReadOnlyList<PlatformEvent> Events => inner.Events;

    public IReadOnlyList<PlatformWrite> Writes => inner.Writes;

    public IReadOnlyList<string> Violations => inner.Violations;

    public Task CreateAsync(string prerequisites) => inner.CreateAsync(prerequisites);

    public async Task<PlanPreview> PlanAsync(ImmutableSortedDictionary<string, string> files)
    {
        var preview = await inner.PlanAsync(files);
        Observations.Add(
            new Observation($"a plan after commit {_commits.Count}", Normalize(Facts.Of(preview)), NoObjects)
        );
        return preview;
    }

    public async Task<string> PushAsync(HistoryStep step)
    {
        _commits.Add(await inner.PushAsync(step));
        return _commits[^1];
    }

    public Task CauseAsync(Incident incident) => inner.CauseAsync(incident);

    public async Task<bool> SettleAsync()
    {
        var isAtRest = await inner.SettleAsync();
        var (observation, events, writes) = await ObserveRestAsync();
        (_observedEvents, _observedWrites) = (events, writes);
        Observations.Add(isAtRest ? observation : observation with { Facts = observation.Facts.Add("no rest") });
        return isAtRest;
    }

    /// <summary>
    /// Returns what <see cref="SettleAsync"/> would record now, and the numbers of events and writes in it.
    /// </summary>
    public async Task<(Observation Observation, int Events, int Writes)> ObserveRestAsync()
    {
        var snapshot = await inner.SnapshotAsync();
        var problems = await inner.FindProblemsAsync();
        var (events, writes) = (Events, Writes);
        string[] facts =
        [
            .. Facts.Of([.. events.Skip(_observedEvents)], events.Take(_observedEvents)),
            .. Facts.Of(writes.Skip(_observedWrites)),
            .. problems.Select(problem => $"problem {problem}"),
            .. from entry in snapshot.Objects
            where entry.Value.TextAt("status", "commit") is not null
            select $"status of {entry.Key} has {entry.Value.TextAt("status", "commit")}",
        ];
        var observation = new Observation(
            $"the rest after commit {_commits.Count}",
            Normalize(facts),
            Normalize(snapshot)
        );
        return (observation, events.Count, writes.Count);
    }

    public Task WaitAsync(TimeSpan duration) => inner.WaitAsync(duration);

    public Task UseTopicsAsync() => inner.UseTopicsAsync();

    public Task<PlatformSnapshot> SnapshotAsync() => inner.SnapshotAsync();

    public Task<ImmutableArray<string>> FindProblemsAsync() => inner.FindProblemsAsync();

    private ImmutableSortedSet<string> Normalize(IEnumerable<string> facts) =>
        facts.Select(fact => Time.Replace(NameCommits(fact), "<time>")).ToImmutableSortedSet(StringComparer.Ordinal);

    private PlatformSnapshot Normalize(PlatformSnapshot snapshot)
    {
        var objects = ImmutableSortedDictionary.CreateBuilder<string, JsonElement>(StringComparer.Ordinal);
        foreach (var (name, json) in snapshot.Objects)
        {
            var scope = ObjectName.Parse(name).Scope;
            if (RequiredServers.Addresses.ContainsKey(scope) && !hosts.Contains(scope))
                continue;
            var copy = JsonNode.Parse(NameCommits(json.GetRawText()))!.AsObject();
            // Kafka never compacts the active segment of a partition, and does not delete it because of its size. The
            // simulator assumes the worst case, in which all records are in older segments.
            var isCompacted =
                json.TextAt("config", "cleanup.policy")?.Contains("compact", StringComparison.Ordinal) == true;
            if (isCompacted || json.Number("config", "retention.bytes") > 0)
                _cleanedTopics.Add(name);
            if (_cleanedTopics.Contains(name))
                copy.Remove("records");
            if (ObjectName.Parse(name).Sort == "ConfigMap" && copy["data"] is JsonObject data)
                Expand(data);
            objects[name] = JsonSerializer.SerializeToElement(copy);
        }

        return new PlatformSnapshot(objects.ToImmutable());
    }

    /// <summary>Parses the JSON documents that the product stores as text, to compare them field by field.</summary>
    private void Expand(JsonObject data)
    {
        if (data[RepositoryConfigMap.StatusKey] is { } status)
            data[RepositoryConfigMap.StatusKey] = JsonNode.Parse(NameCommits((string)status!));
        if (data[BaselineConfigMap.BaselineKey] is not { } baseline)
            return;
        using var json = new GZipStream(
            new MemoryStream(Convert.FromBase64String((string)baseline!)),
            CompressionMode.Decompress
        );
        data[BaselineConfigMap.BaselineKey] = JsonNode.Parse(json);
    }

    /// <summary>Replaces each SHA, also an abbreviated one, with the number of its commit.</summary>
    private string NameCommits(string text) => Sha.Replace(text, match =>
        {
            var index = _commits.FindIndex(sha => sha.StartsWith(match.Value, StringComparison.Ordinal));
            return index < 0 ? match.Value : $"commit-{index + 1}";
        });

    [GeneratedRegex(@"\b[0-9a-f]{7,40}\b")]
    private static partial Regex Sha { get; }

    [GeneratedRegex(@"\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.+Z]*")]
    private static partial Regex Time { get; }
}
