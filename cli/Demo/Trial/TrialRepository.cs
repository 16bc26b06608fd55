using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git;
using LibGit2Sharp;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Cli.Demo.Trial;

/// <summary>The repository of <c>demo --serve --repository</c>. It is only ever read.</summary>
/// <param name="Configuration">The reconciler's configuration keys for it.</param>
/// <param name="UncommittedFolder">The folder to copy because no commit contains it; otherwise null.</param>
internal sealed record TrialRepository(Dictionary<string, string?> Configuration, string? UncommittedFolder)
{
    private const string UrlKey = "Git:Url";
    private const string PathKey = "Git:Path";

    /// <summary>The flags that select a revision, in the order of their precedence.</summary>
    private static readonly RevisionFlag[] RevisionFlags =
    [
        new(SharedSwitches.Commit, "the commit", "To apply another commit, restart the demo."),
        new(SharedSwitches.Semver, "the highest tag in the range", "Add a higher tag there to see it applied."),
        new(SharedSwitches.Tag, "the tag", "Move the tag there to a later commit to see it applied."),
        new(SharedSwitches.Branch, "the branch", Hint: null),
    ];

    /// <summary>Says how the user makes a change.</summary>
    public string Instructions
    {
        get
        {
            if (UncommittedFolder is not null)
            {
                return $"{UncommittedFolder} has no commits, so the demo treats each saved change as a commit.\n"
                    + "To track your own commits, commit the files and restart the demo.";
            }

            var url = GitUrl.Parse(Configuration[UrlKey]!);
            var isLocal = url.Transport is GitTransport.Local;
            var tracked = isLocal ? "the checked-out branch" : "the default branch";
            var hint = isLocal
                ? "Commit a change to see it applied. You do not need to push, and uncommitted files are ignored."
                : "Push a change to see it applied.";
            var revision = FindRevisionFlag(Configuration);
            if (revision is not null)
                tracked = $"{revision.Noun} {Configuration[revision.Flag.Setting]}";
            return $"The demo tracks {tracked} of {url.Text}.\n{revision?.Hint ?? hint}";
        }
    }

    /// <param name="flags">The configuration keys that the user has set.</param>
    /// <exception cref="CommandException">The flags are invalid, or the folder cannot be used.</exception>
    public static TrialRepository Find(IReadOnlyDictionary<string, string?> flags, string workingDirectory)
    {
        var configuration = new Dictionary<string, string?>(flags, StringComparer.Ordinal);
        Validate(configuration);
        var url = GitUrl.Parse(configuration[UrlKey]!);
        var isLocal = url.Transport is GitTransport.Local;
        configuration["Git:PollInterval"] = isLocal ? "00:00:01" : "00:00:10";
        if (!isLocal)
            return new TrialRepository(configuration, UncommittedFolder: null);

        var path = url.Text.Contains("://", StringComparison.Ordinal) ? new Uri(url.Text).LocalPath : url.Text;
        var folder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path, workingDirectory));
        if (!Directory.Exists(folder))
            throw new CommandException($"--repository {folder}: no such directory; create one with 'gitopskafka init'");
        try
        {
            var target = Directory.ResolveLinkTarget(folder, returnFinalTarget: true)?.FullName;
            return FindLocal(target ?? folder, configuration);
        }
        catch (LibGit2SharpException failure)
        {
            throw new CommandException($"--repository {folder}: {failure.Message}", failure);
        }
    }

    private static RevisionFlag? FindRevisionFlag(Dictionary<string, string?> configuration) =>
        Array.Find(RevisionFlags, revision => configuration.ContainsKey(revision.Flag.Setting));

    private static TrialRepository FindLocal(string folder, Dictionary<string, string?> configuration)
    {
        var revision = FindRevisionFlag(configuration);
        var root = folder;
        while (root is not null && !Repository.IsValid(root))
            root = Path.GetDirectoryName(root);
        if (root is null)
        {
            return revision is not null
                ? throw new CommandException($"{folder} is not in a Git repository; remove {revision.Flag.Name}")
                : new TrialRepository(configuration, folder);
        }

        using var repository = new Repository(root);
        var prefix = root == folder ? "" : Path.GetRelativePath(root, folder).Replace('\\', '/').TrimEnd('/');
        if (revision is null && !repository.Info.IsBare)
        {
            if (repository.Head.Tip is not { } tip || (prefix.Length > 0 && tip[prefix] is null))
                return new TrialRepository(configuration, folder);
            if (repository.Info.IsHeadDetached)
                throw new CommandException($"{root} has a detached HEAD; check out a branch, or pass --branch");
        }

        configuration[UrlKey] = root;
        configuration[PathKey] = $"{prefix}/{configuration.GetValueOrDefault(PathKey)}".Trim('/');
        return new TrialRepository(configuration, UncommittedFolder: null);
    }

    /// <summary>Runs before anything is printed, because a URL may contain a password.</summary>
    private static void Validate(Dictionary<string, string?> configuration)
    {
        var options = new GitSourceOptions();
        new ConfigurationBuilder().AddInMemoryCollection(configuration).Build().Bind(GitSourceOptions.Section, options);
        var problem = new GitSourceOptionsValidator().Validate(null, options).FailureMessage
            ?? new GitSourceConsistencyValidator().Validate(null, options).FailureMessage;
        if (problem is not null)
            throw new CommandException($"cannot track the repository: {problem}; see 'gitopskafka demo --help'");
    }

    /// <param name="Hint">How the user makes a change; null if a commit is enough.</param>
    private sealed record RevisionFlag(Switch Flag, string Noun, string? Hint);
}
