using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Cli.Demo.Trial;

/// <summary>
/// Commits the files of a folder to the demo's own repository, so that the output of <c>init</c> can be tried without
/// Git. It writes nothing to the folder. Not thread-safe.
/// </summary>
internal sealed class FolderSnapshots(string folder, string repositoryFolder, TimeProvider time)
{
    // The limits stop the demo from copying a home directory that was passed by mistake.
    private const int MaxFiles = 5000;
    private const long MaxBytes = 64L << 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private string? _committed;

    /// <exception cref="CommandException">The folder is too large.</exception>
    public void CommitNow() => Commit(ListFiles());

    /// <summary>Commits each change until it is canceled.</summary>
    /// <param name="warn">Reports a folder that cannot be read. The last commit then stays active.</param>
    public async Task RunAsync(Action<string> warn, CancellationToken cancellationToken)
    {
        string? previous = null;
        while (true)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            try
            {
                var files = ListFiles();
                var current = Fingerprint(files);
                // Two polls must agree, because a file that an editor is replacing would look like a deletion.
                if (current == previous && current != _committed)
                    Commit(files);
                previous = current;
            }
            catch (Exception error)
                when (error is IOException or UnauthorizedAccessException or LibGit2SharpException or CommandException)
            {
                warn($"cannot read {folder}: {error.Message}");
                await Task.Delay(10 * PollInterval, time, cancellationToken);
            }
        }
    }

    private static string Fingerprint(List<FileSystemInfo> files) =>
        string.Join('\n', files.Select(file => $"{file.FullName} {SizeOf(file)} {file.LastWriteTimeUtc.Ticks}"));

    private static long SizeOf(FileSystemInfo entry) => entry is FileInfo { LinkTarget: null } file ? file.Length : 0;

    /// <summary>Like Git, it does not follow symbolic links.</summary>
    private static IEnumerable<FileSystemInfo> Walk(FileSystemInfo entry) =>
        entry is DirectoryInfo { LinkTarget: null } directory
            ? directory.EnumerateFileSystemInfos().Where(child => child.Name != ".git").SelectMany(Walk)
            : [entry];

    private static byte[] ContentOf(FileSystemInfo file)
    {
        if (file.LinkTarget is { } target)
            return Encoding.UTF8.GetBytes(target);
        // A named pipe has no size, and reading it would block.
        return SizeOf(file) == 0 ? [] : File.ReadAllBytes(file.FullName);
    }

    private List<FileSystemInfo> ListFiles()
    {
        var files = Walk(new DirectoryInfo(folder)).Take(MaxFiles + 1).ToList();
        if (files.Count <= MaxFiles && files.Sum(file => SizeOf(file)) <= MaxBytes)
            return files;
        throw new CommandException(
            $"{folder} has no commits, and more than {MaxFiles} files or {MaxBytes >> 20} MiB; "
                + "commit the manifests, or pass their directory"
        );
    }

    private void Commit(List<FileSystemInfo> files)
    {
        var fingerprint = Fingerprint(files);
        using var repository = new Repository(repositoryFolder);
        var definition = new TreeDefinition();
        foreach (var file in files)
        {
            using var content = new MemoryStream(ContentOf(file));
            definition.Add(
                Path.GetRelativePath(folder, file.FullName).Replace(Path.DirectorySeparatorChar, '/'),
                repository.ObjectDatabase.CreateBlob(content),
                file.LinkTarget is null ? Mode.NonExecutableFile : Mode.SymbolicLink
            );
        }

        var tree = repository.ObjectDatabase.CreateTree(definition);
        var author = new Signature("demo", "demo@example.com", time.GetUtcNow());
        var head = repository.Head;
        var commit = repository.ObjectDatabase.CreateCommit(author, author, "Copy the files", tree, [head.Tip], true);
        repository.Refs.Add(head.CanonicalName, commit.Id, allowOverwrite: true);
        _committed = fingerprint;
    }
}
