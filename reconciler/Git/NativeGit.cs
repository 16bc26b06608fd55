using System.Reflection;
using System.Runtime.InteropServices;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>Gives access to the functions of libgit2 that LibGit2Sharp does not expose. Thread-safe.</summary>
internal static class NativeGit
{
    private static readonly nint Library = LoadLibrary();

    private static readonly PropertyInfo? RepositoryHandle = typeof(Repository).GetProperty(
        "Handle",
        BindingFlags.NonPublic | BindingFlags.Instance
    );

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    public delegate void Free(nint handle);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate nint LastError();

    public static T Function<T>(string name)
        where T : Delegate => Marshal.GetDelegateForFunctionPointer<T>(NativeLibrary.GetExport(Library, name));

    /// <summary>Returns the <c>git_repository</c> of an open repository.</summary>
    public static SafeHandle HandleOf(Repository repository) =>
        RepositoryHandle?.GetValue(repository) as SafeHandle
        ?? throw new InvalidOperationException("LibGit2Sharp does not report the native handle of a repository");

    /// <summary>Checks the result of the last call on this thread.</summary>
    /// <exception cref="LibGit2SharpException">The call failed.</exception>
    public static void Check(int result)
    {
        if (result >= 0)
            return;
        // The message is the first field of git_error.
        var error = Function<LastError>("git_error_last")();
        var message = error == 0 ? null : Marshal.PtrToStringUTF8(Marshal.ReadIntPtr(error));
        throw new LibGit2SharpException(message ?? $"libgit2 returned error {result}");
    }

    // The file name contains the commit hash of libgit2, which only LibGit2Sharp knows.
    private static nint LoadLibrary()
    {
        _ = GlobalSettings.Version; // Initializes libgit2.
        var assembly = typeof(Repository).Assembly;
        var name =
            assembly
                .GetType("LibGit2Sharp.Core.NativeDllName")
                ?.GetField("Name", BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static)
                ?.GetValue(null) as string
            ?? throw new InvalidOperationException("LibGit2Sharp does not report the name of its native library");
        return NativeLibrary.Load(name, assembly, null);
    }
}
