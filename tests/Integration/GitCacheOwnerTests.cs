using System.Runtime.InteropServices;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git;
using LibGit2Sharp;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Imitates a volume that forces the owner of new files. <c>setfsuid</c> changes the owner of the files that the
/// calling thread creates, and leaves the user ID with which libgit2 compares it. The test runs alone, because it
/// changes process-wide options of libgit2.
/// </summary>
[CollectionDefinition(nameof(GitCacheOwnerTests), DisableParallelization = true)]
[Collection(nameof(GitCacheOwnerTests))]
public sealed class GitCacheOwnerTests
{
    private const uint VolumeOwner = 50_000;

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int SetFileSystemUser(uint id);

    /// <summary>The cases share one test, because the second disables the check for the whole process.</summary>
    [SkippableFact]
    public async Task Copy_with_another_owner_is_opened_only_if_the_volume_forces_the_owner()
    {
        Skip.IfNot(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "requires root on Linux");
        using var folder = new TempFolder("git-cache");
        using var copy = LocalCopy.Acquire(folder.Path, GitUrl.Parse("https://git.example.com/platform.git"));
        copy.Open().Dispose();
        (await ToolRun.RunAsync("chown", ["-R", $"{VolumeOwner}", folder.Path], default)).EnsureSuccess();

        Assert.True(GitFailure.IsOtherOwner(Assert.ThrowsAny<LibGit2SharpException>(copy.Open)));

        copy.Discard();
        using var repository = OpenWithForcedOwner(copy);
        Assert.True(repository.Info.IsBare);
        Assert.Equal([copy.Directory], Directory.GetDirectories(folder.Path));
    }

    private static Repository OpenWithForcedOwner(LocalCopy copy)
    {
        var setUser = Marshal.GetDelegateForFunctionPointer<SetFileSystemUser>(
            NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "setfsuid")
        );
        // The thread also loses its access to the home directory, where libgit2 searches for its configuration.
        SetConfigFolder(Path.GetDirectoryName(copy.Directory));
        _ = setUser(VolumeOwner);
        try
        {
            return copy.Open();
        }
        finally
        {
            _ = setUser(0);
            SetConfigFolder(null);
            GlobalSettings.SetOwnerValidation(true);
        }
    }

    /// <param name="folder">Null for the default.</param>
    private static void SetConfigFolder(string? folder)
    {
        string[]? paths = folder is null ? null : [folder];
        GlobalSettings.SetConfigSearchPaths(ConfigurationLevel.Global, paths);
        GlobalSettings.SetConfigSearchPaths(ConfigurationLevel.Xdg, paths);
    }
}
