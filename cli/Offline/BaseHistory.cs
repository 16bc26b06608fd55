using GitOpsKafka.Cli.Desired;
using LibGit2Sharp;

namespace GitOpsKafka.Cli.Offline;

/// <summary>The recent versions of the manifests, up to the base. Immutable.</summary>
/// <param name="Revisions">Oldest first, without the commits that cannot be parsed.</param>
/// <param name="Gap">Why other versions may exist; null if there are none.</param>
internal sealed record BaseHistory(IReadOnlyList<Revision> Revisions, string? Gap)
{
    /// <summary>Each version is rendered and planned, so these limits bound the time of a plan.</summary>
    private const int MaxVersions = 30;

    private const int MaxManifests = 20_000;

    /// <summary>Running a tool costs far more than planning its output. A cached render counts once.</summary>
    private const int MaxRenderedBytes = 1 << 20;

    public static BaseHistory Unread { get; } = new([], "the history was not read");

    /// <summary>The skipped manifests of the base, which keep the resources of older commits live.</summary>
    public ImmutableArray<IgnoredManifest> Ignored { get; init; } = [];

    /// <summary>
    /// Reports an incomplete replay. It is only a note, because every repository outgrows the limits and would then
    /// always fail <c>--fail-on unchecked</c>.
    /// </summary>
    public string[] DescribeGap() =>
        Gap is null || ReferenceEquals(this, Unread)
            ? []
            : [$"only a live plan knows whether this edit releases an older blocked change, because {Gap}"];

    /// <summary>Follows the first parents of the selected commit, and leaves another commit selected.</summary>
    public static BaseHistory Read(CommittedFiles files, string? source, CancellationToken cancellationToken)
    {
        List<Revision> revisions = [];
        var gap = files.IsShallow ? CommittedFiles.ShallowRemedy : null;
        var (versions, manifests) = (0, 0);
        HashSet<byte[]> outputs = [];
        string? lastTrees = null;
        try
        {
            do
            {
                var trees = files.Trees;
                if (trees == lastTrees)
                    continue;
                var commit = files.Commit(source);
                var renderedBytes = outputs.Sum(output => output.LongLength);
                if (++versions > MaxVersions || manifests > MaxManifests || renderedBytes > MaxRenderedBytes)
                    return new BaseHistory(revisions, $"the plan does not read back to commit {commit.ShortSha}");
                if (files.Missing.Any())
                    return new BaseHistory(revisions, $"commit {commit.ShortSha} may have the manifests elsewhere");

                var input = files.Read(cancellationToken);
                outputs.UnionWith(input.Renders.Select(render => render.Result.Output));
                // A kustomization or a chart can include files from other directories.
                lastTrees = input.Renders.IsEmpty && input.Problems.IsEmpty ? trees : null;
                if (!input.Problems.IsEmpty)
                    gap ??= $"commit {commit.ShortSha} cannot be read completely";
                // A rule can be newer than the commit, so a violation does not prove that it was rejected.
                var revision = DesiredRevision.Of(input, commit, live: DesiredRevision.AsApplied(input.Files));
                manifests += revision.Resources.Count;
                if (revision.IsValid)
                    revisions.Insert(0, revision);
            } while (files.TryMoveToParent());
        }
        catch (Exception failure) when (failure is LibGit2SharpException or DesiredSourceException)
        {
            gap = $"an older commit cannot be read: {failure.Message}";
        }

        return new BaseHistory(revisions, gap);
    }
}
