using System.Collections.Immutable;
using System.Text;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Finds the one-time requests and the acknowledgements that a commit removed before this process started. Their records
/// may be lost, but Git survives a rebuild. It compares text, because rendering the history is too slow, and a false
/// match costs only an approval or another value. Only a commit that adds one causes a search. Not thread-safe.
/// </summary>
internal sealed class RemovedRequests(GitSourceOptions options)
{
    private const long MaxSearchedCharacters = 64L << 20;

    private readonly HashSet<Request> _known = [];
    private readonly HashSet<Request> _removed = [];
    private ImmutableArray<PastCommit> _history;

    /// <param name="head">A valid head of the branch.</param>
    public Revision MarkReturned(Revision head, Repository repository)
    {
        var requests = RequestsIn(head).ToList();
        var added = requests.Except(_known).ToList();

        // No request of the first head counts as new anyway.
        if (_history.IsDefault)
            _history = head.History;
        else if (added.Count > 0)
            Search(added, repository);

        _known.UnionWith(added);
        var returned = requests
            .Where(_removed.Contains)
            .ToLookup(request => request.IsAcknowledgement, request => request.Key);
        var marked = returned[true]
            .Select(key => KeyValuePair.Create(key, UsedAcknowledgements.MarkUsed(head.Resources[key])));
        return head with { ReturnedRequests = [.. returned[false]], Resources = head.Resources.SetItems(marked) };
    }

    private static IEnumerable<Request> RequestsIn(Revision head)
    {
        foreach (var desired in head.Resources.Values)
        {
            if (
                desired.Value.Metadata.Annotations.GetValueOrDefault(MetadataKeys.AcknowledgeDataLoss) is
                { Length: > 0 } value
            )
                yield return Request.Of(desired, value, desired.Key.Name) with
                {
                    IsAcknowledgement = true,
                };
        }

        foreach (var kind in ResourceKinds.All)
        {
            if (kind is not IOneTimeRequestKind source)
                continue;

            foreach (var desired in head.OfKind(kind.Name))
            {
                if (source.RequestIn(desired.Value) is { Request.Length: > 0 } request)
                    yield return Request.Of(desired, request.Request, request.Target);
            }
        }
    }

    private void Search(List<Request> requests, Repository repository)
    {
        try
        {
            var searched = 0L;
            foreach (var (before, after) in _history.SelectMany(past => ReadEdits(past, repository)))
            {
                _removed.UnionWith(requests.Where(request => request.IsRemovedBy(before, after)));
                searched += before.Length + after.Length;
                if (searched > MaxSearchedCharacters)
                {
                    _removed.UnionWith(requests);
                    return;
                }
            }
        }
        catch (LibGit2SharpException)
        {
            // No push can repair a malformed ancestor, so a person decides.
            _removed.UnionWith(requests);
        }
    }

    private IEnumerable<(string Before, string After)> ReadEdits(PastCommit past, Repository repository)
    {
        var commit = repository.Lookup<LibGit2Sharp.Commit>(past.Commit.Sha);
        if (commit?.Parents.FirstOrDefault() is not { } parent)
            yield break;

        var oldRoot = CommitEntry.Folder(repository, parent, "");
        var newRoot = CommitEntry.Folder(repository, commit, "");
        var folders = past
            .ChangedPaths.Where(path => Path.GetExtension(path) is ".yaml" or ".yml" or ".json")
            .GroupBy(path => path[..Math.Max(0, path.LastIndexOf('/'))], StringComparer.Ordinal);
        foreach (var paths in folders)
        {
            var oldFolder = SourceHistory.Find(oldRoot, paths.Key);
            var newFolder = SourceHistory.Find(newRoot, paths.Key);
            foreach (var name in paths.Select(path => path[(path.LastIndexOf('/') + 1)..]))
            {
                if (TextOf(oldFolder?.Child(name)) is { Length: > 0 } before)
                    yield return (before, TextOf(newFolder?.Child(name)));
            }
        }
    }

    private string TextOf(RepositoryEntry? file) =>
        file is { Kind: EntryKind.File } && file.Size <= options.MaxFileBytes
            ? Encoding.UTF8.GetString(file.Read())
            : "";

    /// <param name="Target">Empty for a rendered resource, whose name and request can be in different files.</param>
    private sealed record Request(ResourceKey Key, string Id, string Target)
    {
        public bool IsAcknowledgement { get; init; }

        public static Request Of(DesiredResource desired, string id, string target)
        {
            var file = Path.GetFileName(desired.Location).Split(':')[0];
            return new Request(desired.Key, id, RenderMarker.IsMarkerName(file) ? "" : target);
        }

        public bool IsRemovedBy(string before, string after) =>
            before.Contains(Target, StringComparison.Ordinal) && CountIn(before) > CountIn(after);

        private static bool IsWordAt(string text, int index) =>
            index >= 0
            && index < text.Length
            && (char.IsLetterOrDigit(text[index]) || text[index] is '-' or '.' or '_');

        /// <summary>Counts the ID as a whole word, except in lines that are commented out.</summary>
        private int CountIn(string text)
        {
            var count = 0;
            foreach (var line in text.Split('\n').Where(candidate => !candidate.TrimStart().StartsWith('#')))
            {
                var start = line.IndexOf(Id, StringComparison.Ordinal);
                while (start >= 0)
                {
                    if (!IsWordAt(line, start - 1) && !IsWordAt(line, start + Id.Length))
                        count++;
                    start = line.IndexOf(Id, start + 1, StringComparison.Ordinal);
                }
            }

            return count;
        }
    }
}
