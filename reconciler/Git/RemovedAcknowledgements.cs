using System.Collections.Immutable;
using System.Text.RegularExpressions;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Rendering;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Finds the acknowledgements of data loss that a commit removed before this process started. Their resources may have
/// lost that record in a rebuild. It searches the text of the history once, and a false match costs only another value.
/// Not thread-safe. See decision 0076.
/// </summary>
internal sealed partial class RemovedAcknowledgements(GitSourceOptions options)
{
    private ImmutableArray<PastCommit> _history;
    private List<(string Value, string Document)>? _removed;

    /// <param name="head">A valid head of the branch.</param>
    public Revision MarkReturned(Revision head, Repository repository)
    {
        if (_history.IsDefault)
            _history = head.History;
        var marked = new Dictionary<ResourceKey, DesiredResource>();
        foreach (var desired in head.Resources.Values)
        {
            if (!desired.Value.Metadata.Annotations.ContainsKey(MetadataKeys.AcknowledgeDataLoss))
                continue;

            // The name and the annotation of a rendered resource can be in different files.
            var isRendered = RenderMarker.IsMarkerName(Path.GetFileName(desired.Location).Split(':')[0]);
            var values = (_removed ??= Search(repository))
                .Where(removed => isRendered || removed.Document.Contains(desired.Key.Name, StringComparison.Ordinal))
                .Select(removed => removed.Value)
                .ToList();
            if (values.Count > 0)
                marked[desired.Key] = UsedAcknowledgements.MarkUsed(desired, values);
        }

        return marked.Count == 0 ? head : head with { Resources = head.Resources.SetItems(marked) };
    }

    private static List<(string Value, string Document)> FindIn(string text) =>
        text.Contains(MetadataKeys.AcknowledgeDataLoss, StringComparison.Ordinal)
            ?
            [
                .. from document in text.Split("\n---")
                from match in AnnotationRegex().Matches(document)
                let isInBraces = match.Groups["before"].Value.Contains('{') && match.Groups["plain"].Success
                let value = match.Groups["value"].Value
                select ((isInBraces ? value.Split(',', '}')[0] : value).TrimEnd(), document),
            ]
            : [];

    /// <summary>Returns the values of the newest commits last, because only the last ones are recorded.</summary>
    private List<(string Value, string Document)> Search(Repository repository)
    {
        var (edits, searched) = (new PastEdits(options), 0L);
        var removed = new List<(string Value, string Document)>();
        try
        {
            foreach (var (before, after) in _history.SelectMany(past => edits.Read(past, repository)))
            {
                var remaining = FindIn(after).ToLookup(entry => entry.Value, entry => entry.Document);
                foreach (var uses in FindIn(before).GroupBy(entry => entry.Value, StringComparer.Ordinal))
                {
                    if (uses.Count() > remaining[uses.Key].Count())
                        removed.InsertRange(0, uses.Where(use => !remaining[uses.Key].Contains(use.Document)));
                }

                searched += before.Length + after.Length;
                if (searched > PastEdits.MaxSearchedCharacters)
                    break;
            }
        }
        catch (LibGit2SharpException)
        {
            // No push can repair a malformed ancestor, so the history ends there, as it does in a shallow clone.
        }

        return removed;
    }

    [GeneratedRegex(
        """
            ^(?<before>[^\#\n]*)gitopskafka\.io/acknowledge-data-loss["']?[ \t]*:[ \t]*
            (?: "(?<value>[^"\n]+)" | '(?<value>[^'\n]+)' | (?<plain>(?<value>[^\s"'](?:(?!\ \#).)*)) )
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex AnnotationRegex();
}
