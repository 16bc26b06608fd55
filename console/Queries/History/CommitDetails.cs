namespace GitOpsKafka.Queries.History;

/// <summary>One commit of one source, with the fields that only its own page shows. Immutable.</summary>
/// <param name="Author"><c>Name &lt;address&gt;</c>.</param>
/// <param name="Revision">Null if the viewer may not read the source.</param>
public sealed record CommitDetails(
    CommitItem Commit,
    string Message,
    string Author,
    string? Committer,
    DateTimeOffset? CommittedAt,
    RevisionDetails? Revision
);

/// <summary>Where a commit came from, and the result of its validation. Immutable.</summary>
public sealed record RevisionDetails(string Repository, string Branch)
{
    /// <summary>The number of resources in a valid commit.</summary>
    public int? Resources { get; init; }

    /// <summary>The errors of a rejected commit, or the warnings of a valid one.</summary>
    public ImmutableArray<string> Problems { get; init; } = [];

    public int OmittedProblems { get; init; }
}
