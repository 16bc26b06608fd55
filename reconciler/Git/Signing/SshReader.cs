using System.Buffers.Binary;

namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>
/// Reads the data types of SSH. Every method throws <see cref="FormatException"/> when the data is truncated.
/// See https://www.rfc-editor.org/rfc/rfc4251#section-5.
/// </summary>
internal ref struct SshReader(ReadOnlySpan<byte> bytes)
{
    /// <summary>The bytes that have not been read.</summary>
    public ReadOnlySpan<byte> Rest { get; private set; } = bytes;

    /// <summary>Returns the bytes with their length in front.</summary>
    public static byte[] Block(ReadOnlySpan<byte> content)
    {
        var block = new byte[4 + content.Length];
        BinaryPrimitives.WriteInt32BigEndian(block, content.Length);
        content.CopyTo(block.AsSpan(4));
        return block;
    }

    public ReadOnlySpan<byte> ReadBlock() => Read(ReadInt32());

    public string ReadText() => Encoding.UTF8.GetString(ReadBlock());

    public int ReadInt32() => BinaryPrimitives.ReadInt32BigEndian(Read(4));

    public ulong ReadUInt64() => BinaryPrimitives.ReadUInt64BigEndian(Read(8));

    public ReadOnlySpan<byte> Read(int count)
    {
        if (count < 0 || count > Rest.Length)
            throw new FormatException("the SSH data is truncated");
        var taken = Rest[..count];
        Rest = Rest[count..];
        return taken;
    }

    /// <exception cref="FormatException">Data is left.</exception>
    public readonly void ExpectEnd()
    {
        if (!Rest.IsEmpty)
            throw new FormatException("the SSH data has trailing bytes");
    }
}
