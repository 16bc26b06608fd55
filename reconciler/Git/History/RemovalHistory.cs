using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Uses the history to distinguish removed manifests from hidden ones. The current files decide what blocks a deletion,
/// and the history only exempts resources, so a missing commit never causes a deletion. Not thread-safe.
/// </summary>
internal sealed class RemovalHistory(GitSourceOptions options)
{
    private readonly FormerBases _formerBases = new(options);
    private readonly UnlistedFiles _unlisted = new(options);
    private readonly PastDeclarations _declarations = new(options);

    /// <summary>Converts the name of a file in messages to its path from the repository root.</summary>
    public Func<string, string> PathOf { get; init; } = file => file;

    /// <returns>The manifests that were not unlisted and the possible former bases, with their evidence.</returns>
    public ImmutableArray<IgnoredManifest> AddEvidence(
        ImmutableArray<IgnoredManifest> ignored,
        SourceHistory history,
        IReadOnlyList<RenderedFolder> renders,
        CancellationToken cancellationToken
    )
    {
        _declarations.BeginRevision();
        HashSet<string> inputs = [.. renders.SelectMany(render => render.Job.Inputs.Keys)];
        var unlisted = ignored.Any(MayBeUnlisted) ? _unlisted.Find(history, inputs) : [];
        var evidence = ignored
            .Where(manifest => manifest.AcceptsEvidence)
            .Select(manifest => PathOf(manifest.File))
            // The history of a kustomization file says nothing about its output.
            .Except(renders.Select(render => render.Job.Marker.Path), StringComparer.Ordinal)
            .Select(path => (Path: path, Age: history.Commits.TakeWhile(past => !past.ChangesFolder(path)).Count()))
            // If too many commits are needed, a newer one can stand in for an older one.
            .OrderBy(entry => entry.Age)
            .ToDictionary(entry => entry.Path, entry => EvidenceFor(entry.Path, entry.Age, history, cancellationToken));
        var folders = renders.SelectMany(render => render.Job.IncludedFolders).ToList();
        var outside = _formerBases
            .Find(history)
            .Where(path => !inputs.Contains(path) && !folders.Exists(folder => RepositoryPath.IsWithin(path, folder)));
        var kept = ignored.Where(manifest => !MayBeUnlisted(manifest) || !unlisted.Contains(PathOf(manifest.File)));
        return [.. kept.Select(WithEvidence), .. DescribeFormerBases([.. outside], history, cancellationToken)];

        IgnoredManifest WithEvidence(IgnoredManifest manifest)
        {
            if (!manifest.AcceptsEvidence)
                return manifest;
            return manifest with { Evidence = evidence.GetValueOrDefault(PathOf(manifest.File)) };
        }
    }

    private static bool MayBeUnlisted(IgnoredManifest manifest) =>
        manifest.Cause is SkipCause.NotRendered or SkipCause.DotName;

    private RemovalEvidence EvidenceFor(
        string path,
        int age,
        SourceHistory history,
        CancellationToken cancellationToken
    )
    {
        if (age >= HistoryReader.MaxCommits)
        {
            var old = Collect(path, age, history, _ => false, cancellationToken);
            return old with { DependsOnAge = true, AllowsDelayedDeletions = true };
        }

        // One commit can add a copy to an archive or a submodule, and the next can remove the original.
        return new RemovalEvidence(path, CommitsSince(age, history), []);
    }

    /// <summary>Entries of the same age have the same evidence, so the first one stands for all.</summary>
    private IEnumerable<IgnoredManifest> DescribeFormerBases(
        HashSet<string> paths,
        SourceHistory history,
        CancellationToken cancellationToken
    )
    {
        var byAge = _formerBases.AgesOf(paths, history).GroupBy(entry => entry.Value, entry => entry.Key);
        foreach (var entries in byAge.OrderBy(group => group.Key))
        {
            var path = entries.Order(StringComparer.Ordinal).First();
            // A pattern does not hide a listed file, so a commit can have rendered an entry that was already ignored.
            var evidence = Collect(path, entries.Key, history, paths.Contains, cancellationToken);
            yield return new IgnoredManifest(path, null, null, null)
            {
                Cause = SkipCause.FormerBase,
                Evidence = evidence with { AllowsDelayedDeletions = entries.Key == history.Commits.Length },
            };
        }
    }

    private RemovalEvidence Collect(
        string path,
        int age,
        SourceHistory history,
        Func<string, bool> mayHaveMoved,
        CancellationToken cancellationToken
    )
    {
        var start = age < history.Commits.Length ? age : BaselineOf(history.Commits);
        var declared = _declarations.Since(start, history, mayHaveMoved, cancellationToken);
        return new RemovalEvidence(path, CommitsSince(age, history), declared);
    }

    /// <summary>
    /// Returns the age of the commit that stands for the start of the history. The oldest commit changes with every
    /// push. The lowest SHA of the older half rarely does, and every process chooses the same one.
    /// </summary>
    private static int BaselineOf(ImmutableArray<PastCommit> commits)
    {
        if (commits.Length < HistoryReader.MaxCommits)
            return commits.Length - 1;
        var older = commits.Index().TakeLast(HistoryReader.MaxCommits / 2);
        return older.MinBy(past => past.Item.Commit.Sha, StringComparer.Ordinal).Index;
    }

    private static ImmutableHashSet<string> CommitsSince(int age, SourceHistory history) =>
        [.. history.Commits.Take(age + 1).Select(past => past.Commit.Sha)];
}
