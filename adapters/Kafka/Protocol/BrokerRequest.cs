namespace GitOpsKafka.Adapters.Kafka.Protocol;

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
)
{
    /// <summary>The API keys of Metadata, ApiVersions, ListPartitionReassignments and the Describe requests.</summary>
    private static ReadOnlySpan<short> ReadKeys => [3, 18, 29, 32, 35, 46, 48, 50, 55];

    /// <summary>Whether the request changes nothing, so that it is always safe to repeat.</summary>
    public bool IsRead => ReadKeys.Contains(Versions.Key);
}
