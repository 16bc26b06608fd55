using System.Buffers.Binary;

namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>The last bytes of a pack or a catalog: the length of the index before them, and a magic number.</summary>
internal static class Footer
{
    public const int Length = 8;

    public static ReadOnlySpan<byte> PackMagic => "GKP1"u8;

    public static ReadOnlySpan<byte> CatalogMagic => "GKC1"u8;

    public static void Write(Span<byte> target, int indexLength, ReadOnlySpan<byte> magic)
    {
        BinaryPrimitives.WriteInt32LittleEndian(target, indexLength);
        magic.CopyTo(target[sizeof(int)..]);
    }

    /// <summary>Returns the length of the index, or -1 if the bytes do not end in a valid footer.</summary>
    public static int ReadIndexLength(ReadOnlySpan<byte> tail, ReadOnlySpan<byte> magic) =>
        tail.Length >= Length && tail.EndsWith(magic)
            ? Math.Max(BinaryPrimitives.ReadInt32LittleEndian(tail[^Length..]), -1)
            : -1;
}
