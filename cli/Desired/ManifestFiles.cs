using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Reads manifests from files, folders and standard input. Folders go through the same reader as a commit in the
/// reconciler. Not thread-safe; used once.
/// </summary>
internal sealed class ManifestFiles(CliServices services, ReadSettings settings)
{
    /// <summary>The argument that stands for standard input.</summary>
    public const string StandardInput = "-";

    /// <summary>The name of standard input in messages.</summary>
    public const string StandardInputName = "stdin";

    private readonly Dictionary<string, DiskTree> _trees = new(StringComparer.Ordinal);
    private readonly SchemaFileLoader _schemas = new(CliLimits.Source.MaxTotalBytes);
    private readonly List<ManifestFile> _files = [];
    private readonly List<string> _unreadable = [];

    /// <param name="paths">
    /// Files, folders, or <see cref="StandardInput"/>. A file that is named twice is read once.
    /// </param>
    public async Task<ManifestInput> ReadAsync(IReadOnlyCollection<string> paths, CancellationToken cancellationToken)
    {
        var folders = new List<(DiskTree Tree, RepositoryEntry Folder)>();
        var files = new List<string>();
        foreach (var path in paths.Where(path => path != StandardInput))
        {
            if (Directory.Exists(services.FullPath(path)))
                folders.Add(Open(services.FullPath(path), path));
            else if (!File.Exists(services.FullPath(path)))
                _unreadable.Add($"{path}: no such file or directory");
            else if (RenderedFolderOf(path) is { } rendered)
                folders.Add(rendered);
            else
                files.Add(path);
        }

        var parts = folders
            .GroupBy(entry => entry.Tree, entry => entry.Folder)
            .Select(group => ReadFolders(group.Key, [.. group], cancellationToken))
            .ToList();
        var seen = parts
            .SelectMany(part => part.Files.Select(file => file.File).Concat(part.RenderInputs))
            .Select(services.FullPath)
            .ToHashSet();
        _files.AddRange(parts.SelectMany(part => part.Files));
        foreach (var path in files.Where(path => seen.Add(services.FullPath(path))))
            await ReadFileAsync(path, cancellationToken);
        _files.Sort((one, other) => string.CompareOrdinal(one.File, other.File));
        if (paths.Contains(StandardInput))
            ParseInput(await ReadInputAsync(cancellationToken));
        return new ManifestInput(
            [.. _files],
            [.. parts.SelectMany(part => part.Problems)],
            [.. parts.SelectMany(part => part.Warnings)],
            [.. _unreadable, .. _trees.Values.SelectMany(tree => tree.Unreadable)],
            IsWhole: paths.All(path => path == StandardInput || Directory.Exists(services.FullPath(path)))
        )
        {
            Renders = [.. parts.SelectMany(part => part.Renders)],
            Ignored = [.. parts.SelectMany(part => part.Ignored)],
        };
    }

    /// <param name="argument">The argument that leads to the folder.</param>
    private (DiskTree Tree, RepositoryEntry Folder) Open(string folder, string argument)
    {
        var root = DiskTree.RootOf(folder, services.WorkingDirectory);
        if (!_trees.TryGetValue(root, out var tree))
            _trees[root] = tree = new DiskTree(root, services.WorkingDirectory, Path.IsPathRooted(argument));
        return (tree, tree.Folder(folder));
    }

    private (DiskTree Tree, RepositoryEntry Folder) OpenFolderOf(string file) =>
        Open(Path.GetDirectoryName(services.FullPath(file))!, file);

    /// <summary>
    /// Returns the folder to render for a kustomization file, a <c>Chart.yaml</c> or a chart template.
    /// </summary>
    private (DiskTree Tree, RepositoryEntry Folder)? RenderedFolderOf(string file)
    {
        var (tree, folder) = OpenFolderOf(file);
        var name = Path.GetFileName(file);
        var mayBeMarker = name == RenderMarker.Chart || RenderMarker.Kustomizations.Contains(name);
        if (mayBeMarker && RenderMarker.Find(folder.Children())?.Name == name)
            return (tree, folder);
        for (var current = folder; current.Parent is { } parent; current = parent)
        {
            if (current.Name == "templates" && parent.Child(RenderMarker.Chart) is not null)
                return (tree, parent);
        }

        return null;
    }

    private ManifestInput ReadFolders(DiskTree tree, List<RepositoryEntry> folders, CancellationToken cancellationToken)
    {
        var input = settings.Read(services, tree.Root, folders, cancellationToken);
        if (input.Problems.Any(problem => problem.RuleId == GitRule.TooManyFiles))
        {
            throw new CommandException(
                $"found more than {CliLimits.Source.MaxFiles} manifest files; specify a directory with fewer files"
            );
        }

        var isGit = Path.Exists(Path.Join(tree.Root, ".git"));
        if (!isGit && input.Problems.Any(problem => problem.RuleId == GitRule.RenderForbidden))
            services.Console.Note($"note: no Git repository was found, so {tree.Root} counts as the repository root");
        return input;
    }

    private async Task ReadFileAsync(string path, CancellationToken cancellationToken)
    {
        var fullPath = services.FullPath(path);
        var (tree, folder) = OpenFolderOf(path);
        var displayPath = Path.IsPathRooted(path) ? path : tree.Display(fullPath);
        var limits = WithSchemaFiles(settings.Limits, folder);
        try
        {
            var size = new FileInfo(fullPath).Length;
            _files.Add(
                size > limits.MaxFileBytes
                    ? ManifestFile.TooLarge(displayPath, size, limits)
                    : ManifestParser.Parse(
                        displayPath,
                        await File.ReadAllBytesAsync(fullPath, cancellationToken),
                        limits
                    )
            );
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            _unreadable.Add($"{displayPath}: {exception.Message}");
        }
    }

    /// <summary>
    /// Empty input is an error: a command that fails before a pipe writes nothing, and its exit code is lost.
    /// </summary>
    private void ParseInput(ReadOnlyMemory<byte> input)
    {
        var limits = WithSchemaFiles(
            CliLimits.ForStandardInput(settings.Limits),
            Open(services.FullPath("."), ".").Folder
        );
        if (input.IsEmpty)
            _unreadable.Add($"{StandardInputName}: the input is empty; did the previous command in the pipeline fail?");
        else
            _files.Add(ManifestParser.Parse(StandardInputName, input, limits));
    }

    private ManifestLimits WithSchemaFiles(ManifestLimits limits, RepositoryEntry folder) =>
        limits with
        {
            SchemaFiles = (_, path) => _schemas.Load(folder, path),
        };

    /// <summary>Reads one byte more than the limit, which is enough to detect oversized input.</summary>
    private async Task<ReadOnlyMemory<byte>> ReadInputAsync(CancellationToken cancellationToken)
    {
        await using var input = services.OpenInput();
        var buffer = GC.AllocateUninitializedArray<byte>(CliLimits.ForStandardInput(settings.Limits).MaxFileBytes + 1);
        var read = await input.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        return buffer.AsMemory(0, read);
    }
}
