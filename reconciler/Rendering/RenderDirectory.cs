using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>The private temporary directory in which a tool runs. Disposing deletes it.</summary>
internal sealed class RenderDirectory : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("gitopskafka-render-");

    public string Path => _directory.FullName;

    /// <summary>Writes the files and links of a job.</summary>
    /// <returns>Null, or the reason why the tool must not run.</returns>
    public string? Fill(RenderJob job, ValuesSchemaGuard guard)
    {
        var usesHelm = job.RunsHelm || job.Tool == RenderJob.Helm;
        foreach (var (path, file) in job.Files)
        {
            var content = file.Read();
            if (usesHelm && guard.Check(System.IO.Path.Join(Path, path), content) is { } problem)
                return problem;
            File.WriteAllBytes(Prepare(path), content);
        }

        // Links come last, so that no file is written through one.
        foreach (var (link, target) in job.Links)
        {
            if (!RepositoryPath.IsPlain(link) || !RepositoryPath.IsPlain(target))
                return $"the symbolic link {link} has a name that is not allowed: rename it";
            var full = Prepare(link);
            // A chart's links were already copied. In a copied folder, relative paths would differ from the scanned
            // ones.
            if (Directory.Exists(full))
                return $"{link} is a symbolic link to a folder inside a chart: refer to its target instead";
            if (!File.Exists(full))
                File.CreateSymbolicLink(full, System.IO.Path.Join(Path, target));
        }

        return null;
    }

    /// <summary>Replaces the paths of this directory in a message with paths from the repository root.</summary>
    public string RemovePrefix(string message) =>
        message
            .Replace($"{Path}/{RenderJob.RepositoryFolder}/", "", StringComparison.Ordinal)
            .Replace($"{Path}/{RenderJob.RepositoryFolder}", ".", StringComparison.Ordinal)
            .Replace($"./{RenderJob.RepositoryFolder}/", "", StringComparison.Ordinal)
            .Replace(Path, "", StringComparison.Ordinal);

    public void Dispose() => _directory.Delete(recursive: true);

    private string Prepare(string path)
    {
        var full = System.IO.Path.Join(Path, path);
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(full)!);
        return full;
    }
}
