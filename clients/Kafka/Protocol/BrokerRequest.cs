namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// A Kafka request: its supported versions, its serializer and the parser of its response. Immutable.
/// </summary>
/// <param name="Operation">Describes the request in error messages, such as <c>describe log directories</c>.</param>
/// <param name="Write">Serializes the request in the given version, including its size prefix.</param>
/// <param name="Read">
/// Parses a response of the given version, without its size prefix. Throws an <see cref="IOException"/> if the response
/// is not usable.
/// </param>
internal sealed record BrokerRequest<T>(
    string Operation,
    ApiRange Versions,
    Func<short, byte[]> Write,
    Func<short, byte[], T> Read
) : IKafkaQuery<T>
{
    /// <summary>Creates a request whose response has the usual header, as that of most APIs does.</summary>
    /// <param name="write">Writes the fields between the header and the final tagged fields.</param>
    /// <param name="read">Parses the fields after the header and a leading throttle time.</param>
    public BrokerRequest(string operation, ApiRange versions, Action<RequestWriter> write, FieldReader<T> read)
        : this(
            operation,
            versions,
            version => RequestWriter.Serialize(versions.Key, version, write),
            (version, bytes) => ResponseReader.Parse(versions.Key, version, bytes, read)
        ) { }

    /// <summary>
    /// Returns an array of at least the given length that receives the response. Null allocates a new array.
    /// </summary>
    public Func<int, byte[]>? GetBuffer { get; init; }

    /// <summary>If set, replaces <see cref="Write"/> for a large request that is in a reused buffer.</summary>
    public Func<short, ReadOnlyMemory<byte>>? WriteBuffered { get; init; }

    /// <summary>Receives the delay if a quota was exceeded. The response must start with the throttle time.</summary>
    public Action<TimeSpan>? OnThrottled { get; init; }

    /// <summary>Whether the request changes nothing, so that it is always safe to repeat.</summary>
    public bool IsRead { get; init; } = Versions.Key.IsRead();

    /// <summary>Returns the same request with a converted response.</summary>
    public BrokerRequest<TResult> Map<TResult>(Func<T, TResult> convert) =>
        new(Operation, Versions, Write, (version, bytes) => convert(Read(version, bytes)))
        {
            IsRead = IsRead,
            GetBuffer = GetBuffer,
            WriteBuffered = WriteBuffered,
            OnThrottled = OnThrottled,
        };
}
