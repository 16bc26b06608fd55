using GitOpsKafka.Reconciler.Git;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// A Git tree object, which lists one folder. Each entry is an octal mode, a space, the name, a zero byte and the hash.
/// LibGit2Sharp's tree decompresses a large folder again for each access, and loads a file to return its hash.
/// Immutable.
/// </summary>
internal sealed class GitTree(string id, byte[] content)
{
    private const int HashBytes = 20;
    private const int MaxMode = 0xFFFF;

    // The file types of stat(2), and Git's own type for a submodule.
    private const int TypeMask = 0xF000;
    private const int FolderType = 0x4000;
    private const int LinkType = 0xA000;
    private const int SubmoduleType = 0xE000;

    /// <exception cref="LibGit2SharpException">The object is missing, damaged or not a tree.</exception>
    public static GitTree Read(Repository repository, string id) =>
        new(id, RawObjects.ReadContent(repository, id, ObjectType.Tree));

    /// <summary>Lists the entries in the order of the tree.</summary>
    /// <exception cref="LibGit2SharpException">The tree is malformed.</exception>
    public IEnumerable<Entry> List()
    {
        for (var start = 0; start < content.Length; )
        {
            var name = FindName(start);
            yield return ReadEntry(start, name);
            start = StartAfter(name);
        }
    }

    /// <summary>Returns the entry with that name, or null.</summary>
    /// <exception cref="LibGit2SharpException">The tree is malformed.</exception>
    public Entry? Find(string entryName)
    {
        var wanted = Encoding.UTF8.GetBytes(entryName);
        for (var start = 0; start < content.Length; )
        {
            var name = FindName(start);
            if (content.AsSpan(name).SequenceEqual(wanted))
                return ReadEntry(start, name);
            start = StartAfter(name);
        }

        return null;
    }

    private static int StartAfter(Range name) => name.End.Value + 1 + HashBytes;

    /// <summary>Returns the position of the name of the entry at an offset.</summary>
    private Range FindName(int start)
    {
        var rest = content.AsSpan(start);
        var space = rest.IndexOf((byte)' ');
        var zero = rest.IndexOf((byte)0);
        if (space < 1 || zero < space + 2 || rest.Length - zero - 1 < HashBytes)
            throw Malformed();
        return (start + space + 1)..(start + zero);
    }

    private Entry ReadEntry(int start, Range name)
    {
        var mode = 0;
        foreach (var digit in content.AsSpan(start..(name.Start.Value - 1)))
        {
            mode = (mode * 8) + (digit - '0');
            if (digit is < (byte)'0' or > (byte)'7' || mode > MaxMode)
                throw Malformed();
        }

        var kind = (mode & TypeMask) switch
        {
            FolderType => EntryKind.Folder,
            LinkType => EntryKind.Link,
            SubmoduleType => EntryKind.Submodule,
            _ => EntryKind.File,
        };
        var hash = Convert.ToHexStringLower(content.AsSpan(name.End.Value + 1, HashBytes));
        return new Entry(Encoding.UTF8.GetString(content.AsSpan(name)), kind, hash);
    }

    private LibGit2SharpException Malformed() => new($"object {id} is not a valid tree");

    /// <param name="Id">The hash of the object, in hex.</param>
    public readonly record struct Entry(string Name, EntryKind Kind, string Id);
}
