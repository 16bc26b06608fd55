using GitOpsKafka.Clients.Git;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// A bare repository on the local disk that stores the fetched commits. It is locked for one source, so another process
/// or another source of the same repository uses a separate copy. If the copy is lost, one fetch restores it. Not
/// thread-safe.
/// </summary>
internal sealed class LocalCopy : IDisposable
{
    private const int MaxCopies = 64;

    // libgit2 keeps one pack for each fetch and has no garbage collection.
    private const int MaxPacks = 200;

    private readonly FileStream _lock;

    private LocalCopy(string directory, FileStream @lock) => (Directory, _lock) = (directory, @lock);

    public string Directory { get; }

    /// <summary>
    /// Whether the lock file was deleted with the cache directory. Another source may have created a file with the same
    /// name since, which has a later time.
    /// </summary>
    public bool HasLostLock => File.GetLastWriteTimeUtc(_lock.Name) != File.GetLastWriteTimeUtc(_lock.SafeFileHandle);

    /// <summary>Whether fetches have left so many packs that a new copy would be faster to read.</summary>
    public bool HasTooManyPacks => Packs().Skip(MaxPacks).Any();

    public bool HasPacks => Packs().Any();

    /// <summary>
    /// The maximum size of one fetch, which is a quarter of the free disk space. Other sources fetch concurrently, and
    /// the event spool may be on the same disk.
    /// </summary>
    /// <exception cref="IOException">The free space cannot be determined.</exception>
    public long MaxFetchBytes => new DriveInfo(_lock.Name).AvailableFreeSpace / 4;

    /// <summary>Locks the first copy of the repository that is not in use.</summary>
    /// <exception cref="IOException">The folder is not writable, or all copies are in use.</exception>
    public static LocalCopy Acquire(string root, GitUrl url)
    {
        CreatePrivateDirectory(root);
        var hash = TextHash.Of(url.Text)[..16];
        for (var number = 1; number <= MaxCopies; number++)
        {
            var name = Path.Combine(root, $"{hash}-{number}");
            if (TryLock(name + ".lock") is { } lockFile)
                return new LocalCopy(name + ".git", lockFile);
        }

        throw new IOException($"all {MaxCopies} copies in \"{root}\" are in use");
    }

    /// <summary>Opens the copy, and creates it first if necessary.</summary>
    /// <exception cref="LibGit2SharpException">The copy is corrupt.</exception>
    public Repository Open()
    {
        try
        {
            return OpenOrCreate(Directory);
        }
        catch (LibGit2SharpException failure) when (GitFailure.IsOtherOwner(failure))
        {
            if (!VolumeForcesOwner())
                throw;
            // No repository on this volume can pass the check, and libgit2 has only a switch for the whole process.
            GlobalSettings.SetOwnerValidation(false);
            return OpenOrCreate(Directory);
        }
    }

    /// <summary>Creates the file that receives a pack. It is deleted when it is closed.</summary>
    public FileStream CreateDownloadFile() =>
        new(
            Path.Combine(Directory, "download"),
            FileMode.Create,
            FileAccess.ReadWrite,
            FileShare.None,
            bufferSize: 0,
            FileOptions.DeleteOnClose
        );

    public void Discard() => Delete(Directory);

    public void Dispose() => _lock.Dispose();

    private static Repository OpenOrCreate(string directory)
    {
        if (!System.IO.Directory.Exists(directory))
            Repository.Init(directory, isBare: true);
        return new Repository(directory);
    }

    private static void Delete(string directory)
    {
        if (!System.IO.Directory.Exists(directory))
            return;
        // libgit2 creates read-only object files, which Windows does not allow to be deleted.
        if (OperatingSystem.IsWindows())
            foreach (var file in System.IO.Directory.EnumerateFiles(directory, "*", SearchOption.AllDirectories))
                File.SetAttributes(file, FileAttributes.Normal);
        System.IO.Directory.Delete(directory, recursive: true);
    }

    /// <summary>
    /// Returns whether even a repository that this process has just created belongs to another user, as on an EFS
    /// access point or on Azure Files. On any other volume, a copy with another owner cannot be trusted.
    /// </summary>
    private bool VolumeForcesOwner()
    {
        var probe = $"{Directory}.{Path.GetRandomFileName()}";
        try
        {
            OpenOrCreate(probe).Dispose();
            // Another source may have disabled the check in the meantime.
            return !GlobalSettings.GetOwnerValidation();
        }
        catch (LibGit2SharpException failure) when (GitFailure.IsOtherOwner(failure))
        {
            return true;
        }
        finally
        {
            Delete(probe);
        }
    }

    private IEnumerable<string> Packs()
    {
        var packs = Path.Combine(Directory, "objects", "pack");
        return System.IO.Directory.Exists(packs) ? System.IO.Directory.EnumerateFiles(packs, "*.pack") : [];
    }

    private static void CreatePrivateDirectory(string root)
    {
        if (OperatingSystem.IsWindows())
            System.IO.Directory.CreateDirectory(root);
        else
            System.IO.Directory.CreateDirectory(
                root,
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            );
    }

    private static FileStream? TryLock(string path)
    {
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException) when (File.Exists(path))
        {
            return null; // The copy is in use, so the caller tries the next one.
        }
    }
}
