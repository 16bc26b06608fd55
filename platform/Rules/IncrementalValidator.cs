using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules;

/// <summary>
/// Validates the commits of one source one after another, and returns the same results as <see cref="RuleSet"/>. It
/// records which related resources the rules query for each resource. A resource is validated again only if it is a new
/// instance, because its file was parsed again, or if one of these queries has a different result. Not thread-safe.
/// </summary>
public sealed class IncrementalValidator
{
    private readonly Dictionary<Resource, Entry> _entries = new(ReferenceEqualityComparer.Instance);

    /// <summary>The indexes that the rules have used, with the kind of each.</summary>
    private readonly Dictionary<ResourceIndex, string> _indexes = [];

    private RelatedResourceSet? _related;

    /// <summary>The number of resources of the latest commit for which the rules had to run.</summary>
    public int ValidatedCount { get; private set; }

    /// <summary>Validates a resource of a commit. Any other input is validated without reusing a result.</summary>
    /// <param name="input">Its related resources are the same instance for all resources of a commit.</param>
    public ValidationResult Validate(RuleInput input)
    {
        if (input is not { IsFromGit: true, Old: null, New: { } resource, Related: RelatedResourceSet related })
            return RuleSet.Validate(input);
        if (!ReferenceEquals(related, _related))
            BeginCommit(related);
        if (!_entries.TryGetValue(resource, out var entry))
        {
            entry = RunRules(input, related);
            // Exceptions expire, so their results depend on the time of the commit.
            if (!SeverityPolicy.ExceptionsOf(resource).Any())
                _entries[resource] = entry;
        }

        entry.IsUsed = true;
        return entry.Result;
    }

    private Entry RunRules(RuleInput input, RelatedResourceSet related)
    {
        ValidatedCount++;
        var recording = new RecordingRelatedResources(related);
        var result = RuleSet.Validate(input with { Related = recording });
        foreach (var query in recording.Queries)
        {
            if (query.Index is { } index)
                _indexes[index] = query.Kind;
        }

        return new Entry(result, [.. recording.Queries]);
    }

    /// <summary>Removes the results that the next commit may change, and those that the last one did not use.</summary>
    private void BeginCommit(RelatedResourceSet next)
    {
        if (_related?.IsComplete != next.IsComplete)
            _entries.Clear();
        var changed = _entries.Count == 0 ? [] : FindChangedQueries(_related!, next);
        foreach (var (resource, entry) in _entries)
        {
            if (!entry.IsUsed || changed.Overlaps(entry.Queries))
                _entries.Remove(resource);
            entry.IsUsed = false;
        }

        _related = next;
        ValidatedCount = 0;
    }

    private HashSet<RelatedQuery> FindChangedQueries(RelatedResourceSet before, RelatedResourceSet after)
    {
        var indexesByKind = _indexes.ToLookup(index => index.Value, index => index.Key, StringComparer.Ordinal);
        return
        [
            .. before
                .Except(after)
                .Concat(after.Except(before))
                .SelectMany(resource => RelatedQuery.ThatFind(resource, indexesByKind[resource.GetType().Name])),
        ];
    }

    private sealed class Entry(ValidationResult result, RelatedQuery[] queries)
    {
        public ValidationResult Result => result;

        public RelatedQuery[] Queries => queries;

        public bool IsUsed { get; set; }
    }
}
