using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// The default limits of the reconciler. The CLI uses them so that it accepts nothing that the reconciler would reject.
/// </summary>
internal static class CliLimits
{
    /// <summary>
    /// The maximum number of errors, and of warnings, that are listed. The rest are only counted, because GitHub
    /// rejects a report with more than 25,000 findings.
    /// </summary>
    public const int MaxProblems = 10_000;

    public static GitSourceOptions Source { get; } = new();

    /// <param name="defaultNamespace">The namespace of manifests without one; null if each must specify one.</param>
    public static ManifestLimits Manifests(string? defaultNamespace) =>
        ManifestLimits.Default with
        {
            MaxFileBytes = (int)Source.MaxFileBytes,
            DefaultNamespace = defaultNamespace,
        };

    /// <summary>
    /// Raises the file size limit for standard input, where a whole repository arrives as one stream that the user
    /// cannot split.
    /// </summary>
    public static ManifestLimits ForStandardInput(ManifestLimits manifests) =>
        manifests with
        {
            MaxFileBytes = 64 << 20,
        };
}
