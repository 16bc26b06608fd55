using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Import.Strimzi.Input;
using GitOpsKafka.Platform.Manifests;

namespace GitOpsKafka.Cli.Import;

/// <summary>Reads the objects in files, folders and standard input, without rendering Kustomize or Helm.</summary>
/// <param name="defaultNamespace">The namespace of objects that do not specify one.</param>
internal sealed class StrimziFileReader(CliServices services, string? defaultNamespace)
{
    private static readonly ManifestLimits Limits = CliLimits.ForStandardInput(ManifestLimits.Default);

    /// <exception cref="CommandException">
    /// A path cannot be read or has a syntax error. The message lists the syntax errors of all files.
    /// </exception>
    public async Task<List<StrimziResource>> ReadAsync(IEnumerable<string> paths, CancellationToken cancellationToken)
    {
        var resources = new List<StrimziResource>();
        var errors = new List<ManifestError>();
        foreach (var path in paths.SelectMany(FilesOf).DistinctBy(services.FullPath))
        {
            var name = path == ManifestFiles.StandardInput ? ManifestFiles.StandardInputName : path;
            var content = await ReadBytesAsync(path, name, cancellationToken);
            var file = ObjectFile.Parse(name, content, Limits);
            errors.AddRange(file.Errors);
            resources.AddRange(file.Objects.Select(root => new StrimziResource(name, root, defaultNamespace)));
        }

        return errors.Count == 0 ? resources : throw new CommandException(string.Join('\n', errors));
    }

    /// <summary>Returns the YAML and JSON files in a folder and its subfolders, except hidden ones.</summary>
    private IEnumerable<string> FilesOf(string path)
    {
        if (path == ManifestFiles.StandardInput || File.Exists(services.FullPath(path)))
            return [path];
        if (!Directory.Exists(services.FullPath(path)))
            throw new CommandException($"{path}: no such file or directory");
        return new DirectoryInfo(services.FullPath(path))
            .EnumerateFileSystemInfos()
            .Where(entry => !entry.Name.StartsWith('.'))
            .Where(entry =>
                entry is DirectoryInfo || entry.Extension.ToLowerInvariant() is ".yaml" or ".yml" or ".json"
            )
            .OrderBy(entry => entry.Name, StringComparer.Ordinal)
            .SelectMany(entry =>
                entry is DirectoryInfo { LinkTarget: not null }
                    ? SkipLink(Path.Join(path, entry.Name))
                    : FilesOf(Path.Join(path, entry.Name))
            );
    }

    /// <summary>A link to a folder can form a cycle.</summary>
    private IEnumerable<string> SkipLink(string path)
    {
        services.Console.Warn($"{path} is a symbolic link to a folder and is skipped; pass it with --file");
        return [];
    }

    private async Task<byte[]> ReadBytesAsync(string path, string name, CancellationToken cancellationToken)
    {
        await using var input =
            path == ManifestFiles.StandardInput ? services.OpenInput() : File.OpenRead(services.FullPath(path));
        using var content = new MemoryStream();
        var buffer = new byte[64 << 10];
        while (await input.ReadAsync(buffer, cancellationToken) is > 0 and var count)
        {
            await content.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
            if (content.Length > Limits.MaxFileBytes)
                throw new CommandException(
                    $"{name}: the input is larger than {Limits.MaxFileBytes >> 20} MiB; split it"
                );
        }

        return content.ToArray();
    }
}
