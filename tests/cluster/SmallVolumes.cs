using System.Globalization;
using System.Runtime.InteropServices;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Volumes that each have their own tmpfs, so that a test can fill one without filling the disk of this machine. They
/// keep their data when a node is powered off, and <c>nodes down</c> unmounts them.
/// </summary>
public static partial class SmallVolumes
{
    /// <summary>The limit of a volume that is not full. Only the data that it contains uses memory.</summary>
    private const long CapacityBytes = 1L << 30;

    /// <summary>The room for what the pod writes while the volume shrinks.</summary>
    private const long MarginBytes = 16L << 20;

    private const string Filler = "filler";
    private const nuint Remount = 32;

    /// <summary>Shrinks a volume and fills the rest of it, so that writes fail with ENOSPC.</summary>
    /// <exception cref="InvalidOperationException">The folder is not such a volume, or it did not fill up.</exception>
    public static async Task FillAsync(string volume, CancellationToken cancellationToken)
    {
        if (!IsMounted(volume))
        {
            throw new InvalidOperationException($"{volume} was not created after NodeCluster.UseSmallVolumes.");
        }

        var drive = new DriveInfo(volume);
        Resize(volume, drive.TotalSize - drive.TotalFreeSpace + MarginBytes);
        var run = await ToolRun.RunAsync(
            "dd",
            ["if=/dev/zero", $"of={Path.Combine(volume, Filler)}", "bs=1M", "count=256"],
            cancellationToken,
            new Dictionary<string, string?>(StringComparer.Ordinal) { ["LC_ALL"] = "C" }
        );
        if (!run.Error.Contains("No space left on device", StringComparison.Ordinal))
        {
            throw new InvalidOperationException($"{volume} did not fill up: {run.Error}");
        }
    }

    /// <summary>Reverts <see cref="FillAsync"/>. Does nothing if the volume is not full.</summary>
    public static void Free(string volume)
    {
        if (IsMounted(volume))
        {
            File.Delete(Path.Combine(volume, Filler));
            Resize(volume, CapacityBytes);
        }
    }

    /// <summary>
    /// Mounts a file system on the folder of a new volume. It must finish before a pod uses the folder, so it starts no
    /// process. A failure shows in <see cref="FillAsync"/>.
    /// </summary>
    internal static void Mount(string volume) => _ = Mount("volume", volume, "tmpfs", 0, SizeOption(CapacityBytes));

    private static bool IsMounted(string volume) =>
        File.ReadLines("/proc/self/mounts").Any(line => line.Contains($" {volume} tmpfs ", StringComparison.Ordinal));

    internal static void Resize(string volume, long bytes)
    {
        if (Mount("volume", volume, "tmpfs", Remount, SizeOption(bytes)) != 0)
        {
            throw new IOException($"Failed to resize {volume}: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    private static string SizeOption(long bytes) => string.Create(CultureInfo.InvariantCulture, $"size={bytes}");

    [LibraryImport("libc", EntryPoint = "mount", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial int Mount(string source, string target, string type, nuint flags, string options);
}
