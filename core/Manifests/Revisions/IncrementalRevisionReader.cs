namespace GitOpsKafka.Core.Manifests.Revisions;

/// <summary>
/// Reads the commits of one source one after another, and returns the same revisions as <see cref="RevisionReader"/>.
/// It validates only the files that were parsed again, and the resources whose rules query those. Not thread-safe.
/// </summary>
/// <param name="maxErrors">The maximum number of errors, and of warnings, to list.</param>
public sealed class IncrementalRevisionReader(int maxErrors = RevisionReader.MaxErrors)
{
    private DocumentIndex _index = new();
    private List<IndexedFile> _files = [];
    private ImmutableSortedDictionary<ResourceKey, DesiredResource> _resources = ImmutableSortedDictionary<
        ResourceKey,
        DesiredResource
    >.Empty;

    /// <summary>The number of resources of the latest commit for which the rules had to run.</summary>
    public int ValidatedCount { get; private set; }

    /// <param name="files">Sorted by their unique names. An unchanged file is the same instance as before.</param>
    /// <param name="live">The state for the <see cref="LiveRatchet"/>; null to report every denial as an error.</param>
    public Revision Read(Commit commit, IReadOnlyList<ManifestFile> files, ObservedState? live = null)
    {
        ValidatedCount = 0;
        try
        {
            UpdateResources(UpdateFiles(files));
            return Assemble(commit, live);
        }
        catch
        {
            // The next commit must not build on half of this one.
            (_index, _files, _resources) = (new DocumentIndex(), [], _resources.Clear());
            throw;
        }
    }

    /// <summary>Merges the sorted files with those of the previous commit.</summary>
    /// <returns>The keys of the resources in the files that differ.</returns>
    private ResourceKey[] UpdateFiles(IReadOnlyList<ManifestFile> files)
    {
        var next = new List<IndexedFile>(files.Count);
        var (removed, added) = (new HashSet<IndexedDocument>(), new List<IndexedDocument>());
        var position = 0;
        foreach (var file in files)
        {
            while (position < _files.Count && IsGone(_files[position].Content, file))
                removed.UnionWith(_files[position++].Documents);
            if (position < _files.Count && _files[position].Content == file)
            {
                next.Add(_files[position++]);
                continue;
            }
            next.Add(new IndexedFile(file));
            added.AddRange(next[^1].Documents);
        }

        removed.UnionWith(_files.Skip(position).SelectMany(file => file.Documents));
        _files = next;
        return _index.Update(removed, added);

        static bool IsGone(ManifestFile previous, ManifestFile current) =>
            previous != current && string.CompareOrdinal(previous.File, current.File) <= 0;
    }

    private void UpdateResources(ResourceKey[] changed)
    {
        var resources = _resources.ToBuilder();
        foreach (var key in changed)
        {
            resources.Remove(key);
            if (_index.FindDesired(key) is { } desired)
                resources.Add(desired.Key, desired);
        }

        var previous = _resources;
        _resources = resources.ToImmutable();
        Revision.CarryOver(previous, _resources, changed);
    }

    private Revision Assemble(Commit commit, ObservedState? live)
    {
        var problems = new RevisionProblems(maxErrors);
        // The error for a duplicate names the first definition, and a document with errors can be a duplicate too.
        var needsAllFiles =
            _index.HasDuplicates || _files.Exists(file => file.WarningCount is null && !file.Content.Errors.IsEmpty);
        var counted = new List<ManifestFile>();
        foreach (var file in _files)
        {
            if (file.HasTotals)
                counted.Add(file.Content);
            if (needsAllFiles || file.WarningCount is not { } warnings || !problems.TryCount(warnings))
                Check(file, commit, live, problems);
        }

        var errors = problems.ListErrors(RevisionReader.CheckAliasLimit(counted));
        return new Revision(commit, errors.IsEmpty ? _resources : _resources.Clear(), errors, problems.ListWarnings())
        {
            Skipped = counted.Sum(file => file.Skipped.Length),
        };
    }

    private void Check(IndexedFile file, Commit commit, ObservedState? live, RevisionProblems problems)
    {
        var earlierWarnings = problems.WarningCount;
        var isValid = file.Content.Errors.IsEmpty;
        problems.AddFile(file.Content);
        foreach (var document in file.Documents)
        {
            var input = new RuleInput(null, document.Value, _index) { Time = commit.Time, IsFromGit = true };
            if (document.Result is not { } result)
            {
                ValidatedCount++;
                result = _index.Validate(document, input);
            }

            // The severity of a denial depends on the live resources, so its file is checked in every commit.
            isValid &= result.IsAllowed;
            var effective = live is null ? result : LiveRatchet.Apply(result, input, live);
            problems.AddResource(file.Content.File, document.Content, effective);
        }
        file.WarningCount = isValid ? problems.WarningCount - earlierWarnings : null;
    }
}
