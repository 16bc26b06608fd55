using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Reads which resources a source declared in earlier commits. It renders them, because only the tools know the names.
/// A failure or a limit only leaves resources out. Not thread-safe.
/// </summary>
internal sealed class PastDeclarations(GitSourceOptions options)
{
    private const int MaxCommitsPerRevision = 8;

    private Dictionary<string, Snapshot?> _previous = [];
    private Dictionary<string, Snapshot?> _current = [];

    /// <summary>Whether a render for this revision failed for a temporary reason.</summary>
    private bool IsRetryable => _current.Values.Any(snapshot => snapshot is { IsRetryable: true });

    /// <summary>Evicts the commits that the previous revision did not use.</summary>
    public void BeginRevision()
    {
        _previous = _current;
        _current = [];
    }

    /// <summary>Returns the resources of the oldest readable commit that has at most this age.</summary>
    /// <param name="mayHaveMoved">Selects the files, by path, whose resources are left out.</param>
    public ImmutableHashSet<ResourceKey> Since(
        int maxAge,
        SourceHistory history,
        Func<string, bool> mayHaveMoved,
        CancellationToken cancellationToken
    )
    {
        for (var age = maxAge; age > 0; age--)
        {
            if (SnapshotAt(age, history, cancellationToken) is not { IsRetryable: false } snapshot)
                continue;
            return history.Read(
                age,
                root => snapshot.Keys.Except(snapshot.Files.SelectMany(file => MovedFrom(file, root, mayHaveMoved))),
                ImmutableHashSet<ResourceKey>.Empty
            );
        }

        return [];
    }

    private Snapshot? SnapshotAt(int age, SourceHistory history, CancellationToken cancellationToken)
    {
        var sha = history.Commits[age].Commit.Sha;
        if (_current.TryGetValue(sha, out var snapshot))
            return snapshot;
        if (_current.Count >= MaxCommitsPerRevision || IsRetryable)
            return null;
        var folders = history.Read<List<RepositoryEntry>>(age, FoldersIn, []);
        if (folders.Count == 0)
            return null;
        if (!_previous.TryGetValue(sha, out snapshot) || snapshot is { IsRetryable: true })
            snapshot = history.Read<Snapshot?>(age, _ => Read(folders, cancellationToken), null);
        return _current[sha] = snapshot;

        List<RepositoryEntry> FoldersIn(RepositoryEntry root)
        {
            var entries = history.Paths.Select(path => SourceHistory.Find(root, path)).OfType<RepositoryEntry>();
            return history.IsTrusted(age) ? [.. entries.Where(entry => entry.Kind == EntryKind.Folder)] : [];
        }
    }

    /// <returns>Null if the commit has errors.</returns>
    private Snapshot? Read(List<RepositoryEntry> folders, CancellationToken cancellationToken)
    {
        var reader = new SourceReader(options, ReconcilerServices.CreateReading());
        var content = reader.Read(folders, isTrusted: true, cancellationToken);
        if (content.IsRetryable)
            return new Snapshot([], [], IsRetryable: true);
        if (content.Errors.Count > 0 || content.Files.Any(file => !file.Errors.IsEmpty))
            return null;
        var renders = content.Renders.ToLookup(render => render.Name, StringComparer.Ordinal);
        var files = content
            .Files.Select(file => new DeclaringFile(
                file.File,
                [.. file.Resources.Select(desired => desired.Key)],
                [.. renders[file.File].SelectMany(render => render.Job.Inputs.Keys)]
            ))
            .ToList();
        return new Snapshot([.. files.SelectMany(file => file.Keys)], files, IsRetryable: false);
    }

    private IEnumerable<ResourceKey> MovedFrom(
        DeclaringFile file,
        RepositoryEntry root,
        Func<string, bool> mayHaveMoved
    )
    {
        if (mayHaveMoved(file.Path))
            return file.Keys;
        var manifests = file
            .Inputs.Where(mayHaveMoved)
            .Select(path => SourceHistory.Find(root, path)!)
            .SelectMany(WithInputs)
            .DistinctBy(input => input.Path)
            .SelectMany(input => IgnoredFile.Read(input, options.MaxFileBytes).Manifests)
            .ToList();
        // A kustomization can change the namespace, and can add a prefix and a suffix to the name.
        return file.Keys.Where(key =>
            manifests.Exists(manifest =>
                (manifest.Kind ?? key.Kind) == key.Kind
                && key.Name.Contains(manifest.Name ?? "", StringComparison.Ordinal)
            )
        );
    }

    private IEnumerable<RepositoryEntry> WithInputs(RepositoryEntry file)
    {
        if (!RenderMarker.IsMarkerName(file.Name))
            return [file];
        return RenderSelection.Scan(file, options).Inputs.Values;
    }

    private sealed record Snapshot(ImmutableHashSet<ResourceKey> Keys, List<DeclaringFile> Files, bool IsRetryable);

    /// <param name="Inputs">The files that a kustomization or chart reads; empty for a plain manifest.</param>
    private sealed record DeclaringFile(string Path, ResourceKey[] Keys, string[] Inputs);
}
