namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Reads the desired state from the paths that the user named, either from the working tree or from a commit.
/// </summary>
internal static class DesiredInput
{
    /// <param name="revision">Null for the working tree.</param>
    /// <param name="source">The name of the GitSource; null to derive it from the repository.</param>
    public static async Task<(ManifestInput Input, Revision Revision)> ReadAsync(
        CliServices services,
        string[] paths,
        string? revision,
        string? source,
        ReadSettings settings,
        CancellationToken cancellationToken
    )
    {
        if (revision is null)
        {
            var skipped = new SkippedManifests(services, settings);
            var input = await new ManifestFiles(services, settings).ReadAsync(paths, cancellationToken);
            // Rule exceptions expire, so validate the working tree as if it were committed now.
            var commit = WorkingTree.CommitOf(FolderOf(services, paths[0]), source);
            var current = DesiredRevision.Of(input, commit with { Time = services.Time.GetUtcNow() });
            if (settings.ScansIgnored && input.Unreadable.IsEmpty)
                current = current with { Ignored = skipped.InWorkingTree(input, current, paths, cancellationToken) };
            return (input, current);
        }

        using var committed = CommittedFiles.Open(services, settings, paths, revision, "--revision");
        var committedInput = committed.Read(cancellationToken);
        var desired = DesiredRevision.Of(committedInput, committed.Commit(source));
        if (settings.ScansIgnored)
            desired = desired with { Ignored = committed.FindIgnored(desired, committedInput, cancellationToken) };
        return (committedInput, desired);
    }

    /// <summary>Returns the folder that names the source: the working directory for standard input.</summary>
    private static string FolderOf(CliServices services, string path)
    {
        if (path == ManifestFiles.StandardInput)
            return services.WorkingDirectory;
        var fullPath = services.FullPath(path);
        return File.Exists(fullPath) ? Path.GetDirectoryName(fullPath)! : fullPath;
    }
}
