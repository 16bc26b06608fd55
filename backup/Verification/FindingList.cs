namespace GitOpsKafka.Backup.Verification;

/// <summary>Collects the first problem and all affected topics of each damaged object. Not thread-safe.</summary>
internal sealed class FindingList
{
    private readonly SortedDictionary<string, BackupFinding> _byKey = new(StringComparer.Ordinal);

    public IReadOnlyCollection<BackupFinding> All => _byKey.Values;

    public void Add(string key, string problem, IEnumerable<string> topics)
    {
        var finding = _byKey.GetValueOrDefault(key) ?? new BackupFinding(key, problem, []);
        _byKey[key] = finding with { Topics = [.. finding.Topics.Union(topics).Order(StringComparer.Ordinal)] };
    }

    public void Add(DamagedObject damage, IEnumerable<string> topics) => Add(damage.Key, damage.Problem, topics);
}
