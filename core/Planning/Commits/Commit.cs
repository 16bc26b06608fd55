using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>A commit of a source. Immutable.</summary>
/// <param name="Source">The key of the source, <c>GitSource/namespace/name</c>.</param>
/// <param name="Repository">The repository URL without credentials.</param>
/// <param name="Branch">
/// The tracked branch. Without one, <c>refs/tags/NAME</c>, the SHA of a pinned commit, or a detached <c>HEAD</c>.
/// </param>
/// <param name="Sha">40 hex digits.</param>
/// <param name="Author"><c>Name &lt;address&gt;</c>.</param>
/// <param name="Message">The subject and body, at most 4,096 characters.</param>
/// <param name="Sequence">
/// Increases with every revision that is read from the branch, even after the branch is rewritten. An older revision
/// has a strictly lower number.
/// </param>
public sealed record Commit(
    ResourceKey Source,
    string Repository,
    string Branch,
    string Sha,
    string Author,
    string Committer,
    string Message,
    DateTimeOffset Time,
    long Sequence
)
{
    /// <summary>
    /// The value of the <see cref="MetadataKeys.Source"/> label on the resources that were applied from this source.
    /// </summary>
    [JsonIgnore]
    public string SourceLabel => MetadataKeys.SourceLabelOf(Source);

    /// <summary>
    /// For a merge that caused a change, the commit of the merged branch that changed the resource. The author of the
    /// merge is the person who merged it. Absent for other commits, and if that commit is unknown.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MergedCommit? Merged { get; init; }

    /// <summary>
    /// For a commit that caused a change, the number of newer commits that arrived together with it. Absent if it is 0
    /// or unknown.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int NewerCommits { get; init; }

    public string ShortSha => Sha.Length > 8 ? Sha[..8] : Sha;

    /// <summary>Returns the author, followed by the person who merged the commit if there is one.</summary>
    public string DescribeAuthors() => Merged is null ? Author : $"{Merged.Author}, merged by {Author}";

    /// <summary>Returns a commit of the same branch whose author, message and time are unknown.</summary>
    public Commit WithOnlySha(string sha) => new(Source, Repository, Branch, sha, "", "", "", default, Sequence);
}
