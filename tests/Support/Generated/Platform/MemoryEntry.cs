using System.Security.Cryptography;
using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>A file or a folder of a commit that exists only in memory.</summary>
/// <param name="files">The content of all files of the commit, by path.</param>
internal sealed class MemoryEntry(
    ImmutableSortedDictionary<string, string> files,
    MemoryEntry? parent = null,
    string name = "",
    EntryKind kind = EntryKind.Folder
) : RepositoryEntry(parent, name, kind)
{
    public override string? Id => Kind == EntryKind.File ? Convert.ToHexString(SHA256.HashData(Read())) : null;

    public override long Size => Encoding.UTF8.GetByteCount(files[Path]);

    public override string LinkTarget => throw new NotSupportedException("generated commits have no links");

    public override byte[] Read() => Encoding.UTF8.GetBytes(files[Path]);

    public override IReadOnlyList<RepositoryEntry> Children()
    {
        var prefix = Path.Length == 0 ? "" : $"{Path}/";
        return
        [
            .. files
                .Keys.Where(path => path.StartsWith(prefix, StringComparison.Ordinal))
                .Select(path => path[prefix.Length..].Split('/'))
                .DistinctBy(parts => parts[0])
                .Select(parts => new MemoryEntry(
                    files,
                    this,
                    parts[0],
                    parts.Length == 1 ? EntryKind.File : EntryKind.Folder
                )),
        ];
    }

    public override RepositoryEntry? Child(string childName) =>
        Children().FirstOrDefault(child => child.Name == childName);
}
