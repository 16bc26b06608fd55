namespace GitOpsKafka.TestCluster;

/// <summary>The checkout that the running tests were built from.</summary>
public static class Checkout
{
    public static string Root { get; } = Find(new DirectoryInfo(AppContext.BaseDirectory));

    /// <summary>The folder that GITOPSKAFKA_PUBLISHED names, with all programs as the Dockerfile publishes them; null where it names none.</summary>
    public static string? Published { get; } = Environment.GetEnvironmentVariable("GITOPSKAFKA_PUBLISHED") is { Length: > 0 } folder ? Path.GetFullPath(folder, Root) : null;

    /// <summary>One of the product's programs: the published one, or else built as these tests are.</summary>
    /// <param name="project">Its folder: cli, reconciler, worker or webhook.</param>
    public static string Program(string project)
    {
        var build = new DirectoryInfo(AppContext.BaseDirectory);
        var assembly = project == "cli" ? "gitopskafka" : $"GitOpsKafka.{char.ToUpperInvariant(project[0])}{project[1..]}";
        return Path.Combine(Published ?? Path.Combine(Root, project, "bin", build.Parent!.Name, build.Name), $"{assembly}.dll");
    }

    private static string Find(DirectoryInfo? folder) =>
        folder is null ? throw new InvalidOperationException("the tests do not run from a checkout")
        : File.Exists(Path.Combine(folder.FullName, "GitOpsKafka.sln")) ? folder.FullName
        : Find(folder.Parent);
}
