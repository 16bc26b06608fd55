using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>
/// Reads the metadata of brokers and topics. It does not use Confluent's client, whose call never completes if a
/// partition has no in-sync replica (confluent-kafka-dotnet issue 2471). Kafka 4.1 and later report such partitions
/// while brokers are down (KIP-966). Thread-safe.
/// </summary>
/// <param name="calls">
/// Has a third of the caller's timeout, so that the next broker can be tried if one does not respond.
/// </param>
internal sealed class KafkaMetadata(string bootstrap, BrokerCalls calls)
{
    private readonly ImmutableArray<BrokerView> _bootstrap = ParseServers(bootstrap);
    private volatile KafkaView? _lastKnown;

    /// <summary>Reads the brokers and the given topics.</summary>
    /// <param name="topics">Null for all topics, empty for none.</param>
    /// <exception cref="ServerApiException">
    /// No bootstrap server and none of the last known brokers responded.
    /// </exception>
    public Task<MetadataView> ReadAsync(IReadOnlyCollection<string>? topics, CancellationToken cancellationToken) =>
        ReadAsync(calls, topics, cancellationToken);

    /// <summary>Reads the brokers and the given topics through another client.</summary>
    public async Task<MetadataView> ReadAsync(
        BrokerCalls client,
        IReadOnlyCollection<string>? topics,
        CancellationToken cancellationToken
    )
    {
        var metadata = await client.RequestAnyAsync(Candidates(), MetadataMessage.Create(topics), cancellationToken);
        _lastKnown = metadata.Cluster;
        return metadata;
    }

    /// <summary>Sends a request that any broker can serve.</summary>
    /// <exception cref="ServerApiException">No broker responded, or the broker reported an error.</exception>
    public Task<T> RequestAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken) =>
        calls.RequestAnyAsync(Candidates(), request, cancellationToken);

    /// <inheritdoc cref="BrokerCalls.RequestEachAsync"/>
    public Task<ImmutableSortedDictionary<int, Observed<T>>> RequestEachAsync<T>(
        ImmutableArray<BrokerView> brokers,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    ) => calls.RequestEachAsync(brokers, request, cancellationToken);

    private ImmutableArray<BrokerView> Candidates() => _bootstrap.AddRange(_lastKnown?.Brokers ?? []);

    /// <summary>Parses a comma-separated list of bootstrap servers.</summary>
    /// <inheritdoc cref="ParseServer"/>
    public static ImmutableArray<BrokerView> ParseServers(string servers) =>
        [
            .. servers
                .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Select(ParseServer),
        ];

    /// <summary>Parses one bootstrap server.</summary>
    /// <exception cref="ServerApiException">The text does not have the form <c>HOST:PORT</c>.</exception>
    public static BrokerView ParseServer(string server)
    {
        var colon = server.LastIndexOf(':');
        return
            colon > 0
            && int.TryParse(server.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            && port is > 0 and <= 65535
            ? new BrokerView(BrokerCalls.UnknownBrokerId, server[..colon].Trim('[', ']'), port, null)
            : throw new ServerApiException(
                isRejection: true,
                $"bootstrap server \"{server}\" must have the form HOST:PORT"
            );
    }
}
