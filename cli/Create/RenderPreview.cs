using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Create;

/// <summary>
/// Reads the directory with a change, as the reconciler will. An overlay can label, patch, rename or multiply a
/// resource, and a file can be ignored.
/// </summary>
internal sealed class RenderPreview(CliServices services, CreateRequest request, string @namespace)
{
    private readonly string _directory = services.FullPath(request.Directory);

    private readonly DiskTree _tree = new(
        DiskTree.RootOf(services.FullPath(request.Directory), services.WorkingDirectory),
        services.WorkingDirectory,
        showsFullPaths: false
    );

    /// <summary>Returns the resource that the reconciler will apply.</summary>
    /// <param name="inFile">The resource as the file declares it, which is returned if rendering fails.</param>
    /// <exception cref="CommandException">The change would not have the intended effect.</exception>
    public DesiredResource Render(
        ManifestEdit edit,
        FileChange change,
        DesiredResource inFile,
        CancellationToken cancellationToken
    )
    {
        var path = _tree.Display(change.Path);
        var writes = new ManifestWriter(services, request).WritesOf(change);
        var before = Read(_directory, [], cancellationToken);
        var after = Read(_directory, writes, cancellationToken);

        // A base outside the directory can also belong to overlays outside it.
        var isOutside = Path.GetRelativePath(_directory, change.Path).StartsWith("..", StringComparison.Ordinal);
        if (request.File is null && isOutside)
            CheckNotShared(path, Read(_tree.Root, [], cancellationToken), Read(_tree.Root, writes, cancellationToken));
        else if (request.File is null)
            CheckNotShared(path, before, after);

        var candidates = after
            .Files.SelectMany(file => file.Resources)
            .Where(resource => edit.Names(resource.Value) && resource.Key.Namespace == @namespace)
            .ToList();
        if (candidates.Count == 0 && !before.Problems.IsEmpty)
        {
            services.Console.Warn(
                $"{request.Directory} could not be rendered, so {path} is checked without its overlays"
            );
            return inFile;
        }

        if (candidates.Find(candidate => change.TakesEffect(inFile, candidate)) is { } rendered)
            return rendered;
        throw new CommandException(
            after.Problems.Except(before.Problems).FirstOrDefault() is { } problem
                ? $"{path} would make rendering fail: {problem}"
                : $"{path} would not give {@namespace}/{edit.Name} these values in {request.Directory}; it is ignored "
                    + "or not rendered, or an overlay changes it; choose another file with --file, or edit the overlay"
        );
    }

    private static void CheckNotShared(string path, ManifestInput before, ManifestInput after)
    {
        var changed = VersionsIn(after).Except(VersionsIn(before)).Select(version => version.Name).ToList();
        if (changed.Count > 1)
        {
            throw new CommandException(
                $"{path} is shared by {string.Join(" and ", changed)}; to change all of them, add --file {path}"
            );
        }

        static IEnumerable<(string Name, string Hash)> VersionsIn(ManifestInput input) =>
            from file in input.Files
            from resource in file.Resources
            select ($"{resource.Key} in {file.File}", resource.Hash);
    }

    private ManifestInput Read(
        string directory,
        List<(string Path, string Text)> writes,
        CancellationToken cancellationToken
    )
    {
        var contents = writes.ToDictionary(
            write => _tree.PathOf(write.Path),
            write => Encoding.UTF8.GetBytes(write.Text),
            StringComparer.Ordinal
        );
        var folder = PendingEntry.Of(_tree.Folder(directory), contents);
        return new ReadSettings(@namespace, new HelmOptions()).Read(services, _tree.Root, [folder], cancellationToken);
    }
}
