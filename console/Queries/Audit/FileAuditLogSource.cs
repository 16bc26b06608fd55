using System.Runtime.CompilerServices;

namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// Reads an exported audit log. Each line is a JSON object with <c>partition</c>, <c>offset</c>, <c>timestamp</c>,
/// <c>key</c> and <c>value</c>, which is the exact record in base64. Partitions may be interleaved in any order, but
/// verification buffers fewer records the closer the lines are to timestamp order.
/// </summary>
/// <param name="path">The full path of the file.</param>
public sealed class FileAuditLogSource(string path) : IAuditLogSource
{
    // Many times the base64 size of the largest record that Kafka accepts by default.
    private const int MaxLineLength = 64 << 20;

    private bool _isConsumed;

    public static string FormatLine(AuditLogRecord record) =>
        JsonSerializer.Serialize(
            new Entry(
                record.Partition,
                record.Offset,
                record.Timestamp,
                record.Key.Length == 0 ? null : record.Key,
                record.Bytes.ToArray()
            ),
            JsonSerializerOptions.Web
        );

    public bool CanReadAgain => !_isConsumed;

    public async IAsyncEnumerable<AuditLogRecord> ReadAsync(
        DateTimeOffset? since,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var reader = OpenFile();
        // A pipe cannot be read twice. A second read would find an empty log and report it as intact.
        _isConsumed = !reader.BaseStream.CanSeek;
        for (var lineNumber = 1; await reader.ReadLineAsync(cancellationToken) is { } line; lineNumber++)
        {
            if (
                line.Length > 0
                && ParseLine(line, lineNumber) is var record
                && (since is null || record.Timestamp >= since)
            )
                yield return record;
        }
    }

    public IAsyncEnumerable<AuditLogRecord> FollowAsync(DateTimeOffset? since, CancellationToken cancellationToken) =>
        throw new AuditLogException(AuditLogFailure.ExportNotFollowable, $"{path}: an export cannot be followed");

    private StreamReader OpenFile()
    {
        if (_isConsumed)
            throw new AuditLogException(
                AuditLogFailure.ExportUnreadable,
                $"{path}: the log contains a duplicate event, which requires a second read, but a pipe "
                    + "can be read only once; save it as a file first"
            );
        return File.Exists(path)
            ? new StreamReader(path)
            : throw new AuditLogException(AuditLogFailure.ExportUnreadable, $"{path}: no such file");
    }

    private AuditLogRecord ParseLine(string line, int lineNumber)
    {
        try
        {
            var entry =
                line.Length > MaxLineLength ? null : JsonSerializer.Deserialize<Entry>(line, JsonSerializerOptions.Web);
            return entry is null
                ? throw new JsonException()
                : new AuditLogRecord(
                    entry.Partition,
                    entry.Offset,
                    entry.Key ?? "",
                    entry.Value ?? [],
                    entry.Timestamp
                );
        }
        catch (JsonException exception)
        {
            throw new AuditLogException(
                AuditLogFailure.ExportInvalid,
                $"{path}:{lineNumber}: not a valid record of an audit log export",
                exception
            );
        }
    }

    private sealed record Entry(int Partition, long Offset, DateTimeOffset Timestamp, string? Key, byte[]? Value);
}
