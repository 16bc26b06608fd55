using System.Runtime.InteropServices;

namespace GitOpsKafka.Backup.Storage;

/// <summary>The file operations that a crash-safe, create-only write needs.</summary>
internal static partial class DurableFiles
{
    private const int NotPermitted = 1;
    private const int AlreadyExists = 17;
    private const int InvalidArgument = 22;
    private const int NotSupported = 95;

    /// <summary>Gives a file a new name unless that name exists. The old name may remain.</summary>
    /// <remarks>On Unix, <c>File.Move</c> checks first and then renames, so two writers could both succeed.</remarks>
    public static bool TryPublish(string source, string target)
    {
        try
        {
            if (OperatingSystem.IsWindows())
                File.Move(source, target, overwrite: false);
            else
                File.CreateHardLink(path: target, pathToTarget: source);
            return true;
        }
        catch (IOException failure) when (failure.HResult == AlreadyExists || File.Exists(target))
        {
            return false;
        }
        catch (Exception failure) when (failure.GetBaseException().HResult is NotPermitted or NotSupported)
        {
            throw new BackupException(
                BackupReasons.StorageUnsupported,
                $"Failed to create {target}: its file system has no hard links, which create-only writes need. "
                    + "Use a volume with a POSIX file system, such as ext4, XFS or NFS.",
                failure
            );
        }
    }

    /// <summary>Creates a folder and its parents, and makes their names durable.</summary>
    public static void CreateFolder(string path)
    {
        if (Directory.Exists(path) || Path.GetDirectoryName(path) is not { } parent)
            return;
        CreateFolder(parent);
        Directory.CreateDirectory(path);
        SyncFolder(parent);
    }

    /// <summary>Makes the names in a folder durable. .NET cannot open a folder.</summary>
    public static void SyncFolder(string path)
    {
        if (OperatingSystem.IsWindows())
            return;
        var descriptor = Open(path, flags: 0);
        if (descriptor < 0)
            throw Failure(Marshal.GetLastPInvokeError());

        var error = Sync(descriptor) == 0 ? 0 : Marshal.GetLastPInvokeError();
        _ = Close(descriptor);

        // Network file systems that write names synchronously reject the call.
        if (error is not (0 or InvalidArgument))
            throw Failure(error);
    }

    private static IOException Failure(int error) => new(Marshal.GetPInvokeErrorMessage(error), error);

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial int Sync(int descriptor);

    [LibraryImport("libc", EntryPoint = "close")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial int Close(int descriptor);
}
