using System.Buffers;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Blocks;

namespace GitOpsKafka.Tests.Support.Backups;

/// <summary>A record whose bytes are in hexadecimal, so that records compare by value. Immutable.</summary>
/// <param name="Headers">Each header as <c>KEY=VALUE;</c>, or as <c>KEY;</c> if its value is null.</param>
internal sealed record SampleRecord(
    long Offset,
    long Timestamp,
    string? Key,
    string? Value,
    string Headers = "",
    bool IsLogAppendTime = false
)
{
    public static SampleRecord At(long offset) =>
        new(offset, 1_700_000_000_000 + offset, Hex($"customer-{offset % 7}"), Hex($"{{\"order\":{offset}}}"));

    public static string Hex(string text) => Convert.ToHexString(Encoding.UTF8.GetBytes(text));

    public static List<SampleRecord> ReadAll(DecodedBlock block)
    {
        var records = new List<SampleRecord>();
        foreach (var record in block)
        {
            var key = record.IsKeyNull ? null : Convert.ToHexString(record.Key);
            var value = record.IsValueNull ? null : Convert.ToHexString(record.Value);
            var headers = ReadHeaders(record.Headers);
            records.Add(new SampleRecord(record.Offset, record.Timestamp, key, value, headers, record.IsLogAppendTime));
        }

        return records;
    }

    public void AppendTo(BlockBuilder block)
    {
        var headers = Headers.Split(';')[..^1];
        var encoded = new ArrayBufferWriter<byte>();
        WriteNullable(encoded, Key);
        WriteNullable(encoded, Value);
        encoded.WriteSigned(headers.Length);
        foreach (var parts in headers.Select(header => header.Split('=')))
        {
            WriteNullable(encoded, parts[0]);
            WriteNullable(encoded, parts.Length == 1 ? null : parts[^1]);
        }

        block.Append(Offset, Timestamp, IsLogAppendTime, encoded.WrittenSpan);
    }

    private static void WriteNullable(ArrayBufferWriter<byte> writer, string? hex)
    {
        writer.WriteSigned(hex is null ? -1 : hex.Length / 2);
        writer.WriteBytes(Convert.FromHexString(hex ?? ""));
    }

    private static string ReadHeaders(ReadOnlySpan<byte> encoded)
    {
        var text = new StringBuilder();
        var reader = new ByteReader(encoded);
        for (var count = reader.ReadSigned(); count > 0; count--)
        {
            text.Append(Convert.ToHexString(reader.ReadNullable(out _)));
            var value = Convert.ToHexString(reader.ReadNullable(out var isNull));
            text.Append(isNull ? ";" : $"={value};");
        }

        Assert.True(reader.IsAtEnd);
        return text.ToString();
    }
}
