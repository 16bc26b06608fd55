using GitOpsKafka.Core.Operations;
using GitOpsKafka.Reconciler.Rendering;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Finds the one-time requests that a commit removed before this process started. Their records may be lost, but Git
/// survives a rebuild. It compares text, because rendering the history is too slow, and a false match costs only an
/// approval. Only a commit that adds a request causes a search. Not thread-safe.
/// </summary>
internal sealed class RemovedRequests(GitSourceOptions options)
{
    private readonly PastEdits _edits = new(options);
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
        return head with { ReturnedRequests = [.. requests.Where(_removed.Contains).Select(request => request.Key)] };
    }

    private static IEnumerable<Request> RequestsIn(Revision head) =>
        from kind in ManifestRequests.Kinds
        from desired in head.OfKind(kind.Name)
        from request in ManifestRequests.In(desired)
        where request.Id.Length > 0
        let file = Path.GetFileName(desired.Location).Split(':')[0]
        select new Request(desired.Key, request.Id, RenderMarker.IsMarkerName(file) ? "" : request.Target);

    private void Search(List<Request> requests, Repository repository)
    {
        try
        {
            var searched = 0L;
            foreach (var (before, after) in _history.SelectMany(past => _edits.Read(past, repository)))
            {
                _removed.UnionWith(requests.Where(request => request.IsRemovedBy(before, after)));
                searched += before.Length + after.Length;
                if (searched > PastEdits.MaxSearchedCharacters)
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

    /// <param name="Target">Empty for a rendered resource, whose name and request can be in different files.</param>
    private sealed record Request(ResourceKey Key, string Id, string Target)
    {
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
