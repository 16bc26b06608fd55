using System.Buffers;

namespace GitOpsKafka.Backup.Format;

/// <summary>Writes what <see cref="ByteReader"/> reads.</summary>
internal static class ByteWriting
{
    private const int MaxVarintLength = 10;

    public static void WriteUnsigned(this ArrayBufferWriter<byte> writer, long value)
    {
        var target = writer.GetSpan(MaxVarintLength);
        var rest = (ulong)value;
        var length = 0;
        for (; rest >= 0x80; rest >>= 7)
            target[length++] = (byte)(rest | 0x80);
        target[length++] = (byte)rest;
        writer.Advance(length);
    }

    public static void WriteSigned(this ArrayBufferWriter<byte> writer, long value) =>
        writer.WriteUnsigned(Zigzag(value));

    public static void WriteBytes(this ArrayBufferWriter<byte> writer, ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(writer.GetSpan(bytes.Length));
        writer.Advance(bytes.Length);
    }

    private static long Zigzag(long value) => (value << 1) ^ (value >> 63);
}
