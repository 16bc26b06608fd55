using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Create;

/// <summary>
/// Writes a manifest and its entry in a kustomization. If one of the writes fails, it undoes the other.
/// </summary>
internal sealed class ManifestWriter(CliServices services, CreateRequest request)
{
    /// <exception cref="CommandException">The kustomization cannot be edited.</exception>
    public List<(string Path, string Text)> WritesOf(FileChange change) =>
        [(change.Path, change.Text), .. ListInKustomization(change.Path)];

    public void Save(FileChange change)
    {
        if (File.Exists(change.Path) && SourceFiles.Read(change.Path) == change.Text)
        {
            Report("unchanged", change.Path);
            return;
        }

        var writes = WritesOf(change);
        var originals = writes.ConvertAll(write => File.Exists(write.Path) ? File.ReadAllBytes(write.Path) : null);
        try
        {
            writes.ForEach(write => SourceFiles.Write(write.Path, write.Text));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            Restore(writes.Select(write => write.Path).Zip(originals));
            throw;
        }

        foreach (var (write, original) in writes.Zip(originals))
            Report(original is null ? "created" : "updated", write.Path);
    }

    private static void Restore(IEnumerable<(string Path, byte[]? Content)> files)
    {
        foreach (var (path, content) in files)
        {
            if (content is null && File.Exists(path))
                File.Delete(path);
            else if (content is not null && !File.ReadAllBytes(path).AsSpan().SequenceEqual(content))
                File.WriteAllBytes(path, content);
        }
    }

    /// <summary>Kustomize ignores a new file that its kustomization does not list.</summary>
    private IEnumerable<(string Path, string Text)> ListInKustomization(string path)
    {
        if (
            File.Exists(path)
            || SourceFiles.FindKustomization(path, services.FullPath(request.Directory)) is not { } kustomization
        )
            return [];

        var entry = Path.GetRelativePath(Path.GetDirectoryName(kustomization)!, path).Replace('\\', '/');
        var listed = YamlEditor.Merge(
            SourceFiles.Read(kustomization),
            0,
            new JsonObject { ["resources"] = new JsonArray(entry) }
        )
            ?? throw new CommandException(
                $"{Display(kustomization)} cannot be edited safely; use --dry-run, and add the file yourself"
            );
        return [(kustomization, listed)];
    }

    private void Report(string result, string path) =>
        services.Console.Write(StyledLine.Plain($"{result} {Display(path)}"));

    private string Display(string path) => Path.GetRelativePath(services.WorkingDirectory, path);
}
