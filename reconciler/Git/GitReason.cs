namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// The reasons that a Git source sets in a <see cref="DesiredSourceException"/>. They appear in status
/// conditions.
/// </summary>
internal static class GitReason
{
    public const string Unreachable = nameof(Unreachable);
    public const string Timeout = nameof(Timeout);
    public const string CertificateInvalid = nameof(CertificateInvalid);
    public const string HostKeyUnknown = nameof(HostKeyUnknown);
    public const string AuthenticationFailed = nameof(AuthenticationFailed);
    public const string RepositoryNotFound = nameof(RepositoryNotFound);
    public const string RepositoryMoved = nameof(RepositoryMoved);
    public const string RepositoryEmpty = nameof(RepositoryEmpty);
    public const string RepositoryTooLarge = nameof(RepositoryTooLarge);
    public const string RepositoryUnreadable = nameof(RepositoryUnreadable);
    public const string BranchNotFound = nameof(BranchNotFound);
    public const string TagNotFound = nameof(TagNotFound);
    public const string CommitNotFound = nameof(CommitNotFound);
    public const string PathNotFound = nameof(PathNotFound);
    public const string CacheUnusable = nameof(CacheUnusable);
    public const string SecretUnusable = nameof(SecretUnusable);
    public const string SignersUnusable = nameof(SignersUnusable);
}
