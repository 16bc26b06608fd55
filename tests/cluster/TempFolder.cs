namespace GitOpsKafka.TestCluster;

/// <summary>
/// A new, empty folder in the system's temporary folder. It is deleted with its contents on dispose. If the test host
/// is killed first, the next test host that creates a temporary folder deletes it.
/// </summary>
public sealed class TempFolder : IDisposable
{
    private const string Prefix = "gitopskafka-";
    private const string LockFileName = ".in-use";

    private static readonly Lazy<int> AbandonedFolderCleanup = new(DeleteAbandonedFolders);

    private readonly FileStream _lockFile;

    /// <summary>
    /// Creates the folder. Its path includes <paramref name="name"/>, which helps to identify leftovers.
    /// </summary>
    public TempFolder(string name)
    {
        _ = AbandonedFolderCleanup.Value;
        Path = Directory.CreateTempSubdirectory($"{Prefix}{name}-").FullName;
        _lockFile = new FileStream(File(LockFileName), FileMode.Create, FileAccess.ReadWrite, FileShare.None);
    }

    /// <summary>The absolute path of the folder.</summary>
    public string Path { get; }

    /// <summary>Returns the path of a file or subfolder in the folder.</summary>
    public string File(string name) => System.IO.Path.Combine(Path, name);

    /// <summary>Creates a subfolder and returns its path.</summary>
    public string CreateFolder(string name) => Directory.CreateDirectory(File(name)).FullName;

    /// <inheritdoc/>
    public void Dispose()
    {
        Delete(Path);
        _lockFile.Dispose();
    }

    // The kernel releases the lock of a killed test host (flock(2)). A folder without a lock file is never deleted,
    // because its owner is unknown.
    private static int DeleteAbandonedFolders()
    {
        var deleted = 0;
        foreach (var folder in Directory.EnumerateDirectories(System.IO.Path.GetTempPath(), Prefix + "*"))
        {
            try
            {
                using var abandoned = new FileStream(
                    System.IO.Path.Combine(folder, LockFileName),
                    FileMode.Open,
                    FileAccess.ReadWrite,
                    FileShare.None
                );
                Delete(folder);
                deleted++;
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // The folder is in use or belongs to another user.
            }
        }

        return deleted;
    }

    private static void Delete(string path)
    {
        try
        {
            Directory.Delete(path, recursive: true);
        }
        catch (IOException)
        {
            // A process that is being killed may still write to the folder. A leftover folder in /tmp must not fail a
            // test.
        }
    }
}
