using System.Runtime.InteropServices;
using LibGit2Sharp;
using static GitOpsKafka.Reconciler.Git.NativeGit;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// Verifies a downloaded pack and adds it to a repository. LibGit2Sharp does not expose the indexer of libgit2, so
/// the native functions are called. Blocks.
/// See https://github.com/libgit2/libgit2/blob/v1.8.6/include/git2/indexer.h.
/// </summary>
internal static class PackIndexer
{
    // A pack without objects has only its header and checksum.
    private const int EmptyPackBytes = 32;

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int OpenDatabase(out nint database, [MarshalAs(UnmanagedType.LPUTF8Str)] string path);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int NewIndexer(
        out nint indexer,
        [MarshalAs(UnmanagedType.LPUTF8Str)] string path,
        uint mode,
        nint database,
        nint options
    );

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int Append(nint indexer, byte[] data, nuint size, nint progress);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int Finish(nint indexer, nint progress);

    /// <summary>Adds the pack. A thin pack is completed with objects that the repository already has.</summary>
    /// <exception cref="LibGit2SharpException">The pack or the repository is damaged, or the disk is full.</exception>
    public static void Add(string gitDirectory, Stream pack, CancellationToken cancellationToken)
    {
        if (pack.Length == EmptyPackBytes)
            return;
        var objects = Path.Combine(gitDirectory, "objects");
        nint database = 0;
        nint indexer = 0;
        // The indexer keeps its state in this git_indexer_progress, which has 32 bytes, between calls.
        var progress = GCHandle.Alloc(new long[8], GCHandleType.Pinned);
        try
        {
            Check(Function<OpenDatabase>("git_odb_open")(out database, objects));
            Check(Function<NewIndexer>("git_indexer_new")(out indexer, Path.Combine(objects, "pack"), 0, database, 0));
            var append = Function<Append>("git_indexer_append");
            var buffer = new byte[Math.Min(pack.Length, 1 << 20)];
            pack.Position = 0;
            for (var count = pack.Read(buffer); count > 0; count = pack.Read(buffer))
            {
                cancellationToken.ThrowIfCancellationRequested();
                Check(append(indexer, buffer, (nuint)count, progress.AddrOfPinnedObject()));
            }

            Check(Function<Finish>("git_indexer_commit")(indexer, progress.AddrOfPinnedObject()));
        }
        finally
        {
            Function<Free>("git_indexer_free")(indexer);
            Function<Free>("git_odb_free")(database);
            progress.Free();
        }
    }
}
