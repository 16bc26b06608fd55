using System.Runtime.CompilerServices;

namespace GitOpsKafka.Backup.Storage;

/// <summary>
/// A folder with one file for each object. A file gets its name only after it is complete and synced. Thread-safe.
/// </summary>
internal sealed class VolumeObjectStore(string root, TimeProvider time) : IObjectStore
{
    private const string StagingFolder = ".staging";
    private const int NoSpace = 28;
    private const int ReadOnlyFileSystem = 30;
    private const int QuotaExceeded = 122;

    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromHours(1);

    public string Location { get; } = Path.TrimEndingDirectorySeparator(Path.GetFullPath(root));

    public Task<bool> CreateAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken) =>
        RunAsync("write", key, path => !File.Exists(path) && Write(path, content, replace: false), cancellationToken);

    public Task PutAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken) =>
        RunAsync("write", key, path => Write(path, content, replace: true), cancellationToken);

    public Task<byte[]?> GetAsync(string key, CancellationToken cancellationToken) =>
        RunAsync("read", key, path => NullIfMissing(() => File.ReadAllBytes(path)), cancellationToken);

    public Task<int?> ReadAsync(string key, long position, Memory<byte> buffer, CancellationToken cancellationToken) =>
        RunAsync("read", key, path => NullIfMissing<int?>(() => Read(path, position, buffer)), cancellationToken);

    public async IAsyncEnumerable<StoredObject> ListAsync(
        string folder,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var objects = await RunAsync("list", folder, List, cancellationToken);
        foreach (var item in objects)
            yield return item;
    }

    public Task DeleteAsync(string key, CancellationToken cancellationToken) =>
        RunAsync("delete", key, Delete, cancellationToken);

    public void Dispose() { }

    /// <summary>Describes a failure of the file system.</summary>
    /// <param name="action">What failed, such as <c>write /backup/format.json</c>.</param>
    private static BackupException Describe(string action, Exception exception)
    {
        // On Unix, the HResult of an IOException is the errno.
        var (reason, remedy) = exception switch
        {
            IOException { HResult: NoSpace or QuotaExceeded } => (
                BackupReasons.StorageFull,
                "The volume is full. Expand it."
            ),
            IOException { HResult: ReadOnlyFileSystem } => (
                BackupReasons.StorageAccessDenied,
                "The volume is read-only. Mount it with write access."
            ),
            UnauthorizedAccessException => (
                BackupReasons.StorageAccessDenied,
                "Check the owner and the permissions of the folder."
            ),
            _ => (BackupReasons.StorageUnavailable, "Check that the volume is mounted and writable."),
        };
        return new BackupException(
            reason,
            $"Failed to {action}: {exception.Message.TrimEnd('.')}. {remedy}",
            exception
        );
    }

    private static int Read(string path, long position, Memory<byte> buffer)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
        file.Position = position;
        return file.ReadAtLeast(buffer.Span, buffer.Length, throwOnEndOfStream: false);
    }

    private static bool Delete(string path)
    {
        try
        {
            File.Delete(path);
            return true;
        }
        catch (DirectoryNotFoundException)
        {
            return false;
        }
    }

    private static T? NullIfMissing<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (IOException exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return default;
        }
    }

    private bool Write(string path, ReadOnlyMemory<byte> content, bool replace)
    {
        var folder = Path.GetDirectoryName(path)!;
        var staging = Path.Combine(Location, StagingFolder);
        DurableFiles.CreateFolder(folder);
        DurableFiles.CreateFolder(staging);
        DeleteAbandonedFiles(staging);

        var staged = Path.Combine(staging, Path.GetRandomFileName());
        try
        {
            using (var file = File.OpenHandle(staged, FileMode.CreateNew, FileAccess.Write))
            {
                RandomAccess.Write(file, content.Span, fileOffset: 0);
                RandomAccess.FlushToDisk(file);
            }

            if (replace)
                File.Move(staged, path, overwrite: true);
            else if (!DurableFiles.TryPublish(staged, path))
                return false;
            DurableFiles.SyncFolder(folder);
            return true;
        }
        finally
        {
            File.Delete(staged);
        }
    }

    // A process that is killed during a write leaves its file behind.
    private void DeleteAbandonedFiles(string staging)
    {
        var cutoff = time.GetUtcNow().UtcDateTime - AbandonedAfter;
        foreach (var file in new DirectoryInfo(staging).EnumerateFiles())
        {
            if (file.Exists && file.LastWriteTimeUtc < cutoff)
                file.Delete();
        }
    }

    private List<StoredObject> List(string path)
    {
        var options = new EnumerationOptions { RecurseSubdirectories = true, IgnoreInaccessible = false };
        var objects = new List<StoredObject>();
        foreach (var file in NullIfMissing(() => new DirectoryInfo(path).EnumerateFiles("*", options)) ?? [])
        {
            // Another process may have deleted the file since its name was read.
            if (file.Exists)
            {
                var key = Path.GetRelativePath(Location, file.FullName).Replace(Path.DirectorySeparatorChar, '/');
                objects.Add(
                    new StoredObject(key, file.Length) { ModifiedAt = new DateTimeOffset(file.LastWriteTimeUtc) }
                );
            }
        }

        objects.Sort((left, right) => string.CompareOrdinal(left.Key, right.Key));
        return objects;
    }

    // Syncing a file blocks, so operations run on the thread pool, where they overlap with the caller's work.
    private async Task<T> RunAsync<T>(
        string verb,
        string key,
        Func<string, T> operation,
        CancellationToken cancellationToken
    )
    {
        // Keys also come from stored objects, which must not be able to name a file outside the backup.
        var path = Path.GetFullPath(Path.Join(Location, key));
        if (key.Split('/', '\\').Contains(".."))
        {
            throw new BackupException(
                BackupReasons.BackupCorrupt,
                $"The key {key} points outside {Location}. Run 'gitopskafka backup verify' to find the damaged object."
            );
        }

        try
        {
            return await Task.Run(() => operation(path), cancellationToken);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw Describe($"{verb} {path}", exception);
        }
    }
}
