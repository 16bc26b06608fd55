namespace GitOpsKafka.TestCluster;

/// <summary>The Git checkout from which the running tests were built.</summary>
public static class Checkout
{
    public static string Root { get; } = FindRoot(new DirectoryInfo(AppContext.BaseDirectory));

    /// <summary>
    /// The folder in GITOPSKAFKA_PUBLISHED, which contains all programs as the Dockerfile publishes them. Null if the
    /// variable is not set.
    /// </summary>
    public static string? PublishedFolder { get; } =
        Environment.GetEnvironmentVariable("GITOPSKAFKA_PUBLISHED") is { Length: > 0 } folder
            ? Path.GetFullPath(folder, Root)
            : null;

    /// <summary>
    /// Returns the path of one of the product's programs: the published one if there is a published folder, otherwise
    /// the one from the same build configuration as the tests.
    /// </summary>
    /// <param name="project">The program: cli, reconciler, worker, webhook, backup or ui.</param>
    public static string GetProgramPath(string project)
    {
        var build = new DirectoryInfo(AppContext.BaseDirectory);
        var assembly =
            project == "cli" ? "gitopskafka" : $"GitOpsKafka.{char.ToUpperInvariant(project[0])}{project[1..]}";
        var folder = project == "ui" ? Path.Combine("console", "Ui") : project;
        return Path.Combine(
            PublishedFolder ?? Path.Combine(Root, folder, "bin", build.Parent!.Name, build.Name),
            $"{assembly}.dll"
        );
    }

    private static string FindRoot(DirectoryInfo? folder) =>
        folder is null ? throw new InvalidOperationException("The tests must run from a checkout of the repository.")
        : File.Exists(Path.Combine(folder.FullName, "GitOpsKafka.sln")) ? folder.FullName
        : FindRoot(folder.Parent);
}
