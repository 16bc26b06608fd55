namespace GitOpsKafka.Reconciler.Git;

/// <summary>The log messages of the Git source, with event ids 1000 to 1099.</summary>
internal static partial class Log
{
    [LoggerMessage(
        1040,
        LogLevel.Information,
        "{Repository}: read commit {Commit} of {Branch}, sequence {Sequence}: "
            + "{FileCount} manifest files, {ParsedCount} not cached, in {ElapsedMs} ms"
    )]
    public static partial void CommitRead(
        this ILogger logger,
        string repository,
        string commit,
        string branch,
        long sequence,
        int fileCount,
        int parsedCount,
        double elapsedMs
    );

    [LoggerMessage(
        1041,
        LogLevel.Warning,
        "{Repository}: the local copy in {Directory} was unusable ({Problem}) and was recreated"
    )]
    public static partial void CopyDiscarded(this ILogger logger, string repository, string directory, string problem);

    [LoggerMessage(1043, LogLevel.Debug, "{Repository}: {Branch} is still at {Commit}")]
    public static partial void CommitUnchanged(this ILogger logger, string repository, string branch, string commit);

    [LoggerMessage(
        1044,
        LogLevel.Warning,
        "{Repository}: failed to remove the local copy in {Directory}, which is no longer used: {Problem}"
    )]
    public static partial void CopyNotRemoved(this ILogger logger, string repository, string directory, string problem);

    [LoggerMessage(
        1020,
        LogLevel.Warning,
        "{Repository}: the history exceeded the fetch limit of {MaxBytes} bytes, which is MaxFetchBytes or a quarter of "
            + "the free disk space; fetching only the newest commit until that limit has doubled"
    )]
    public static partial void HistoryTooLarge(this ILogger logger, string repository, long maxBytes);

    [LoggerMessage(1021, LogLevel.Warning, "{Repository}: ignored an entry of the allowed signers: {Problem}")]
    public static partial void SignerIgnored(this ILogger logger, string repository, string problem);

    [LoggerMessage(
        1030,
        LogLevel.Information,
        "{Repository}: skipped {SkippedCount} documents of other tools in commit {Commit}"
    )]
    public static partial void DocumentsSkipped(
        this ILogger logger,
        string repository,
        int skippedCount,
        string commit
    );

    [LoggerMessage(1022, LogLevel.Warning, "Cannot fetch enough history to check that {Tag} moved forward: {Problem}")]
    public static partial void HistoryNotDeepened(this ILogger logger, string tag, string problem);

    [LoggerMessage(1023, LogLevel.Warning, "Cannot fetch the last active commit {Commit} to correct drift: {Problem}")]
    public static partial void ActiveCommitNotFetched(this ILogger logger, string commit, string problem);

    [LoggerMessage(1031, LogLevel.Debug, "{Repository}: cannot parse the local copy in advance: {Problem}")]
    public static partial void CopyNotPrepared(this ILogger logger, string repository, string problem);
}
