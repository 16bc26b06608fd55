namespace GitOpsKafka.Cli.Import.Writing;

/// <summary>Writes the files of an import below one directory. It never deletes a file.</summary>
/// <param name="root">The full path of the directory.</param>
/// <param name="mayOverwrite">Whether a file with other content is replaced.</param>
/// <param name="isDryRun">Whether to report the outcomes without writing.</param>
internal sealed class OutputDirectory(string root, bool mayOverwrite, bool isDryRun)
{
    /// <returns>The outcome for each file, in the same order.</returns>
    /// <exception cref="IOException">A file cannot be read or written. Other files may have been written.</exception>
    public async Task<FileOutcome[]> WriteAsync(IReadOnlyList<ImportFile> files, CancellationToken cancellationToken)
    {
        foreach (var folder in isDryRun ? [] : files.Select(file => Path.GetDirectoryName(file.Path)!).Distinct())
            Directory.CreateDirectory(Path.Combine(root, folder));
        var outcomes = new FileOutcome[files.Count];
        await Parallel.ForAsync(0, files.Count, cancellationToken, (index, _) =>
        {
            outcomes[index] = files[index] switch
            {
                { Errors.IsEmpty: true, Manifest.IsUpToDate: true } => FileOutcome.Unchanged,
                { Errors.IsEmpty: true, Manifest.SharesFile: true } => FileOutcome.Kept,
                var file => Write(Path.Combine(root, file.Path), file.Text),
            };
            return ValueTask.CompletedTask;
        });
        return outcomes;
    }

    private FileOutcome Write(string path, string text)
    {
        // A dangling symbolic link also exists.
        var existing = new FileInfo(path);
        if (!existing.Exists)
        {
            if (!isDryRun)
                Create(path, text);
            return FileOutcome.Created;
        }

        // Git for Windows checks files out with CRLF.
        if (
            existing.LinkTarget is null
            && File.ReadAllText(path).Replace("\r\n", "\n", StringComparison.Ordinal) == text
        )
            return FileOutcome.Unchanged;
        if (!mayOverwrite)
            return FileOutcome.Kept;
        if (!isDryRun)
        {
            // The rename is atomic, and it replaces a symbolic link instead of writing to its target.
            var temporary = $"{path}.{Path.GetRandomFileName()}.tmp";
            Create(temporary, text);
            File.Move(temporary, path, overwrite: true);
        }

        return FileOutcome.Overwritten;
    }

    /// <summary>Fails instead of overwriting a file that has appeared since the check.</summary>
    private static void Create(string path, string text)
    {
        using var file = File.OpenHandle(path, FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite);
        try
        {
            RandomAccess.Write(file, Encoding.UTF8.GetBytes(text), fileOffset: 0);
        }
        catch (IOException)
        {
            // A truncated manifest could be valid, and would then remove the ACLs or settings that it lacks.
            file.Dispose();
            File.Delete(path);
            throw;
        }
    }
}
