namespace GitOpsKafka.Cli;

/// <summary>
/// The exit codes of the CLI. As with <c>kubectl diff</c>, any code above 1 means that the command failed.
/// </summary>
internal static class ExitCode
{
    /// <summary>The command completed and has nothing to report.</summary>
    public const int Success = 0;

    /// <summary>
    /// The command completed with a result that scripts test for: validation errors, pending changes or a missing
    /// object.
    /// </summary>
    public const int Findings = 1;

    /// <summary>
    /// The command did not complete, because of invalid usage, unreadable input or an unreachable server.
    /// </summary>
    public const int Error = 2;

    /// <summary>The plan meets a condition of <c>--fail-on</c>.</summary>
    public const int ConditionMet = 3;

    /// <summary>
    /// The hash chains of the audit log are consistent, but no checkpoint or saved head confirms them.
    /// </summary>
    public const int NotAnchored = 3;

    /// <summary>The user interrupted the command. Shells use this code for SIGINT.</summary>
    public const int Canceled = 130;
}
