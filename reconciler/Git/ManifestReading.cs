namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// The functions that turn files into a revision. Their results depend on no earlier call. One source calls them, from
/// one thread at a time.
/// </summary>
/// <param name="Assemble">Combines all files of a commit, ordered by path, into a revision.</param>
public sealed record ManifestReading(Func<Commit, IReadOnlyList<ManifestFile>, Revision> Assemble)
{
    /// <summary>Parses one file, given its path from the repository root and its content.</summary>
    public Func<string, ReadOnlyMemory<byte>, ManifestLimits, ManifestFile> Parse { get; init; } = ManifestParser.Parse;

    /// <summary>Describes a file that exceeds the size limit, from its path and size. Null reports GIT-02.</summary>
    public Func<string, long, ManifestFile>? TooLarge { get; init; }
}
