using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary>
/// Reads the objects in files, folders and standard input. It walks and renders folders with the reconciler's reader,
/// but a problem in one part of a repository does not stop it. Not thread-safe; used once.
/// </summary>
internal sealed class StrimziFileReader(CliServices services, ReadSettings settings)
{
    private static readonly ManifestLimits Limits = StrimziDocuments.Limits;

    private readonly StrimziDocuments _documents = new(settings.Namespace);

    /// <summary>The full paths of the files that were parsed or rendered.</summary>
    private readonly HashSet<string> _read = new(StringComparer.Ordinal);

    /// <exception cref="CommandException">
    /// A path cannot be read, or a resource of Strimzi has a syntax error. The message lists all of them.
    /// </exception>
    public async Task<StrimziDocuments> ReadAsync(IEnumerable<string> paths, CancellationToken cancellationToken)
    {
        var byIsFolder = paths.Select(Resolve).ToLookup(path => Directory.Exists(services.FullPath(path)));
        var repositories = byIsFolder[true]
            .GroupBy(
                folder => DiskTree.RootOf(services.FullPath(folder), services.WorkingDirectory),
                StringComparer.Ordinal
            );
        foreach (var folders in repositories)
            ReadFolders(folders.Key, [.. folders], cancellationToken);
        foreach (var path in byIsFolder[false].Where(path => _read.Add(services.FullPath(path))))
        {
            var name = path == ManifestFiles.StandardInput ? ManifestFiles.StandardInputName : path;
            _documents.Add(name, await ReadBytesAsync(path, name, cancellationToken), isNamed: true);
        }

        return _documents.Errors.Count == 0
            ? _documents
            : throw new CommandException([.. _documents.Errors.Select(error => $"{error}")]);
    }

    /// <summary>A kustomization file or a <c>Chart.yaml</c> stands for its folder.</summary>
    private string Resolve(string path)
    {
        if (path != ManifestFiles.StandardInput && !Path.Exists(services.FullPath(path)))
            throw new CommandException($"{path}: no such file or directory");
        var name = Path.GetFileName(path);
        var isMarker = name == RenderMarker.Chart || RenderMarker.Kustomizations.Contains(name);
        return isMarker && File.Exists(services.FullPath(path)) ? Path.Join(Path.GetDirectoryName(path), ".") : path;
    }

    private void ReadFolders(string root, List<string> folders, CancellationToken cancellationToken)
    {
        var disk = new DiskTree(root, services.WorkingDirectory, Path.IsPathRooted(folders[0]));
        var options = settings.ToSourceOptions(services, root);
        var trees = folders.ConvertAll(folder =>
            ManifestTree.Walk(disk.Folder(services.FullPath(folder)), new JsonFiles(), options.MaxFiles)
        );
        var selection = RenderSelection.Of(trees, options);
        foreach (var error in trees.SelectMany(tree => tree.Errors).Distinct())
            _documents.Omissions.Add(new Omission(error.File, null, error.Message));
        foreach (var warning in trees.SelectMany(tree => tree.Warnings).Concat(selection.Warnings))
            services.Console.Warn(warning.ToString());

        // Each job runs by itself, because the renderer skips the rest of a list after a missing tool.
        foreach (var render in selection.Jobs.SelectMany(job => new Renderer(options).Render([job], cancellationToken)))
            ReadRender(render);

        // The walk skips JSON that is large or broken, unless it has the API group of GitOpsKafka.
        var skipped = trees.SelectMany(tree => tree.Ignored).ToLookup(entry => entry.Cause, entry => entry.Entry);
        foreach (var file in selection.PlainFiles.Concat(skipped[SkipCause.Unreadable].Where(IsStrimziJson)))
            ReadFile(file);
        _documents.Errors.AddRange(disk.Unreadable);

        var inputs = selection.Jobs.SelectMany(job => job.Inputs.Keys).ToHashSet(StringComparer.Ordinal);
        var unlisted = skipped[SkipCause.NotRendered]
            .SelectMany(YamlFilesOf)
            .Where(file => !inputs.Contains(file.Path));
        foreach (var file in unlisted.Where(StrimziDocuments.MentionsStrimzi))
            services.Console.Warn(
                $"{file.DisplayPath} is not part of a kustomization or chart; it is imported only if --file names it"
            );
    }

    private static IEnumerable<RepositoryEntry> YamlFilesOf(RepositoryEntry entry)
    {
        if (entry.Kind == EntryKind.Folder)
            return entry.Children().Where(child => !child.Name.StartsWith('.')).SelectMany(YamlFilesOf);
        return entry.Kind == EntryKind.File && ManifestTree.IsYaml(entry.Name) ? [entry] : [];
    }

    /// <summary>Schemas and state files of other tools also mention Strimzi, but do not start with a type.</summary>
    private static bool IsStrimziJson(RepositoryEntry file) =>
        StrimziDocuments.MentionsStrimzi(file)
        && TextFile.Decode(file.Read())?.Split('"', 3) is [_, "apiVersion" or "kind" or "items", _];

    private void ReadRender(RenderedFolder render)
    {
        if (render.Result.Errors is not [var error, ..])
        {
            _documents.Add(render);
            _read.UnionWith(ManifestInput.InputsOf(render).Select(services.FullPath));
        }
        else if (!render.Job.Inputs.Values.Any(StrimziDocuments.MentionsStrimzi))
        {
            services.Console.Warn($"{render.Name} was skipped: {error}");
        }
        else
        {
            // Many kustomizations only list their files, next to a remote base that installs the operator.
            var files = render.Job.Manifests;
            var result = files.Count > 0 ? ", so its files were read without its changes" : "";
            _documents.Omissions.Add(new Omission(render.Name, null, $"it was not rendered{result}: {error}"));
            files.ForEach(ReadFile);
        }
    }

    private void ReadFile(RepositoryEntry file)
    {
        if (file.Size > Limits.MaxFileBytes)
            _documents.Omissions.Add(
                new Omission(file.DisplayPath, null, $"it is larger than {Limits.MaxFileBytes >> 20} MiB; split it")
            );
        else if (_read.Add(services.FullPath(file.DisplayPath)))
            _documents.Add(file.DisplayPath, file.Read(), isNamed: false);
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
