using System.Buffers;
using System.IO.Pipelines;

namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>Reads the events of a watch response as they arrive, one per line. Not thread-safe.</summary>
internal sealed class WatchStream(ResourceType type, Stream stream) : IAsyncDisposable
{
    /// <summary>Five times etcd's size limit for one object. An API server never sends a longer line.</summary>
    public const int MaxLineBytes = 8 << 20;

    /// <summary>Holds about 15 events, so that a burst needs few reads and few events span two buffers.</summary>
    private const int BufferBytes = 32 << 10;

    private readonly PipeReader _reader = PipeReader.Create(
        stream,
        new StreamPipeReaderOptions(bufferSize: BufferBytes)
    );

    /// <summary>Reads the next event.</summary>
    /// <returns>Null at the end of the watch.</returns>
    /// <exception cref="KubernetesApiException">The server ended the watch with an error, such as 410 Gone.</exception>
    /// <exception cref="IOException">The stream was interrupted.</exception>
    public async Task<WatchEvent?> ReadAsync(CancellationToken cancellationToken)
    {
        var searched = 0L;
        while (true)
        {
            var result = await _reader.ReadAsync(cancellationToken);
            var buffer = result.Buffer;
            if (buffer.Slice(searched).PositionOf((byte)'\n') is { } end)
                return ConsumeLine(buffer.Slice(0, end), buffer.GetPosition(1, end));
            if (buffer.Length > MaxLineBytes)
                throw new IOException($"a watch event is longer than {MaxLineBytes} bytes");
            if (result.IsCompleted)
                return buffer.IsEmpty
                    ? null
                    : throw new IOException("the watch stream ended in the middle of an event");
            searched = buffer.Length;
            _reader.AdvanceTo(buffer.Start, buffer.End);
        }
    }

    public ValueTask DisposeAsync() => _reader.CompleteAsync();

    private WatchEvent ConsumeLine(ReadOnlySequence<byte> line, SequencePosition next)
    {
        using var document = JsonDocument.Parse(line);
        var change = ParseEvent(document.RootElement);
        _reader.AdvanceTo(next);
        return change;
    }

    private WatchEvent ParseEvent(JsonElement line)
    {
        var body = line.GetProperty("object");
        return line.GetProperty("type").GetString() switch
        {
            "ADDED" => CreateEvent(WatchEventType.Added, body),
            "MODIFIED" => CreateEvent(WatchEventType.Modified, body),
            "DELETED" => CreateEvent(WatchEventType.Deleted, body),
            "BOOKMARK" => new WatchEvent(
                WatchEventType.Bookmark,
                null,
                body.GetProperty("metadata").GetProperty("resourceVersion").GetString()!
            ),
            "ERROR" => throw ApiResponse.FromStatus(body, System.Net.HttpStatusCode.InternalServerError),
            var other => throw new FormatException($"a watch event has the unknown type \"{other}\""),
        };
    }

    private WatchEvent CreateEvent(WatchEventType eventType, JsonElement body)
    {
        var changed = ListedObjects.Copy(type, body);
        return new WatchEvent(eventType, changed, changed.ResourceVersion);
    }
}
