using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using Confluent.Kafka;

namespace GitOpsKafka.Backup.Comparison;

/// <summary>
/// Reduces a stored or a consumed record to 64 bits of SHA-256, so that a comparison does not hold the records in
/// memory. Not thread-safe.
/// </summary>
internal sealed class RecordHasher : IDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly ArrayBufferWriter<byte> _fields = new();

    public long Hash(StoredRecord record)
    {
        Add(record.Key, record.IsKeyNull);
        Add(record.Value, record.IsValueNull);
        var headers = new ByteReader(record.Headers);
        for (var count = headers.ReadSigned(); count > 0; count--)
        {
            // Confluent.Kafka ends a header key at the first NUL, and replaces invalid UTF-8 (decision 0044).
            var key = headers.ReadNullable(out _);
            var end = key.IndexOf((byte)0);
            Add(Encoding.UTF8.GetString(end < 0 ? key : key[..end]));
            Add(headers.ReadNullable(out var isNull), isNull);
        }

        return Finish(record.Timestamp, record.IsLogAppendTime);
    }

    public long Hash(Message<byte[]?, byte[]?> message)
    {
        Add(message.Key, message.Key is null);
        Add(message.Value, message.Value is null);
        foreach (var header in message.Headers)
        {
            var value = header.GetValueBytes();
            Add(header.Key);
            Add(value, value is null);
        }

        return Finish(message.Timestamp.UnixTimestampMs, message.Timestamp.Type == TimestampType.LogAppendTime);
    }

    public void Dispose() => _hash.Dispose();

    private void Add(string text) => Add(Encoding.UTF8.GetBytes(text), isNull: false);

    private void Add(ReadOnlySpan<byte> bytes, bool isNull)
    {
        Add(isNull ? -1 : bytes.Length);
        _fields.Write(bytes);
    }

    private void Add(long number)
    {
        BinaryPrimitives.WriteInt64LittleEndian(_fields.GetSpan(sizeof(long)), number);
        _fields.Advance(sizeof(long));
    }

    private long Finish(long timestamp, bool isLogAppendTime)
    {
        Add(timestamp);
        Add(isLogAppendTime ? 1 : 0);
        _hash.AppendData(_fields.WrittenSpan);
        _fields.ResetWrittenCount();
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        _hash.GetHashAndReset(hash);
        return BinaryPrimitives.ReadInt64LittleEndian(hash);
    }
}
