using System.Net.Sockets;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>
/// The canary's connections to one endpoint. Metadata requests have their own connections, so that a broker can show
/// that it responds while its produce requests wait for a follower. Thread-safe.
/// </summary>
internal sealed class CanaryConnections : IDisposable
{
    /// <summary>Longer than the longest probe timeout, because the caller cancels each request.</summary>
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(2);

    /// <summary>After a failed connection, requests to the same address fail immediately for this long.</summary>
    private static readonly TimeSpan ReconnectBackoff = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<(string Host, int Port), (Exception Error, long At)> _failures = new();
    private readonly ImmutableArray<BrokerView> _bootstrap;
    private readonly ClientSecurity _security;
    private readonly TimeProvider _time;
    private readonly IPortForwarder? _forwarder;
    private readonly BrokerPool _metadataPool;
    private readonly BrokerPool _recordPool;
    private uint _bootstrapRequests;

    public CanaryConnections(KafkaEndpoint endpoint, TimeProvider time, IPortForwarder? forwarder)
    {
        Endpoint = endpoint;
        _security = endpoint.CreateSecurity(time);
        _time = time;
        _forwarder = forwarder;
        _bootstrap = KafkaMetadata.ParseServers(endpoint.Bootstrap);
        _metadataPool = new BrokerPool(OpenAsync, time);
        // With the default lifetime, more than 1% of the probes would include a TLS handshake, which would set the p99.
        _recordPool = new BrokerPool(OpenAsync, time)
        {
            Lifetime = TimeSpan.FromHours(6),
            IdleLifetime = TimeSpan.FromMinutes(3),
        };
        Metadata = BrokerCalls.Pooled(_metadataPool, RequestTimeout);
        Records = BrokerCalls.Pooled(_recordPool, RequestTimeout);
    }

    public KafkaEndpoint Endpoint { get; }

    public BrokerCalls Metadata { get; }

    public BrokerCalls Records { get; }

    public BrokerView NextBootstrapServer() =>
        _bootstrap.IsEmpty
            ? KafkaMetadata.ParseServer(Endpoint.Bootstrap)
            : _bootstrap[(int)(Interlocked.Increment(ref _bootstrapRequests) % _bootstrap.Length)];

    /// <summary>Closes the idle connections. A connection that is in use is closed after its request.</summary>
    public void Dispose()
    {
        _metadataPool.Dispose();
        _recordPool.Dispose();
    }

    private async Task<BrokerSession> OpenAsync(BrokerView broker, CancellationToken cancellationToken)
    {
        var address = (broker.Host, broker.Port);
        if (_failures.TryGetValue(address, out var last) && _time.GetElapsedTime(last.At) < ReconnectBackoff)
            throw new IOException(last.Error.Message, last.Error);
        try
        {
            var session = await _security.OpenAsync(broker, _forwarder, cancellationToken);
            return Endpoint.Pin is { } pin ? await pin.AdmitAsync(broker, session, cancellationToken) : session;
        }
        catch (Exception error) when (error is SocketException or IOException or ConnectionException)
        {
            _failures[address] = (error, _time.GetTimestamp());
            throw;
        }
    }
}
