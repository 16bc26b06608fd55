using System.Diagnostics.CodeAnalysis;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Connections.Tokens;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Applies the TLS and SASL settings of one connection to librdkafka clients and to the protocol client. All clients
/// of an instance share its tokens. New credentials need a new instance. Thread-safe. See decision 0057.
/// </summary>
public sealed class ClientSecurity(ResolvedConnection connection, TimeProvider time)
{
    /// <summary>
    /// librdkafka keeps a token that a broker has rejected until the token expires. A shorter lifetime makes it ask the
    /// cache again.
    /// </summary>
    private static readonly TimeSpan MaxLibrdkafkaTokenLifetime = TimeSpan.FromMinutes(5);

    private readonly TokenCache? _tokens = TokenCache.For(connection.Sasl, time);

    public ResolvedConnection Connection => connection;

    /// <inheritdoc cref="TokenCache.Subject"/>
    internal string? TokenSubject => _tokens?.Subject;

    /// <summary>
    /// Whether a further connection checks the listener's protocol when a broker closes a connection without a
    /// response. Default true.
    /// </summary>
    internal bool ProbesListeners { get; init; } = true;

    /// <summary>
    /// Returns librdkafka properties with the address and the credentials. They must never be logged. Build the client
    /// with one of the <c>Build</c> methods, which supply the tokens.
    /// </summary>
    /// <param name="others">Further properties. The properties of the connection take precedence.</param>
    public Dictionary<string, string> Configure(IEnumerable<KeyValuePair<string, string>>? others = null)
    {
        var properties = new Dictionary<string, string>(others ?? [], StringComparer.Ordinal);
        LibrdkafkaProperties.Set(properties, connection);
        return properties;
    }

    public IAdminClient Build(AdminClientBuilder builder) =>
        (_tokens is null ? builder : builder.SetOAuthBearerTokenRefreshHandler(SupplyToken)).Build();

    public IProducer<TKey, TValue> Build<TKey, TValue>(ProducerBuilder<TKey, TValue> builder) =>
        (_tokens is null ? builder : builder.SetOAuthBearerTokenRefreshHandler(SupplyToken)).Build();

    /// <summary>Builds a consumer. With OAUTHBEARER, this blocks until the first token request has ended.</summary>
    public IConsumer<TKey, TValue> Build<TKey, TValue>(ConsumerBuilder<TKey, TValue> builder)
    {
        if (_tokens is null)
            return builder.Build();
        var consumer = builder.SetOAuthBearerTokenRefreshHandler(SupplyToken).Build();
        // A consumer calls its handlers only while it is polled, but it may request metadata before that.
        SupplyToken(consumer, configuration: null);
        return consumer;
    }

    /// <summary>Connects to a broker and authenticates.</summary>
    /// <param name="forwarder">Null if every broker is reached directly.</param>
    /// <exception cref="ConnectionException">The client and the broker could not establish trust.</exception>
    /// <exception cref="IOException">The connection broke.</exception>
    /// <exception cref="System.Net.Sockets.SocketException">The broker is unreachable.</exception>
    internal Task<BrokerSession> OpenAsync(
        BrokerView broker,
        IPortForwarder? forwarder,
        CancellationToken cancellationToken
    )
    {
        var probe = ProbesListeners ? new ListenerProbe(broker, connection.Tls, forwarder) : null;
        return new SessionOpener(connection, _tokens, probe, time).OpenAsync(broker, forwarder, cancellationToken);
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "librdkafka expects the callback to block its own thread.")]
    private void SupplyToken(IClient client, string? configuration)
    {
        try
        {
            var token = _tokens!.GetAsync(CancellationToken.None).GetAwaiter().GetResult();
            var latest = time.GetUtcNow() + MaxLibrdkafkaTokenLifetime;
            client.OAuthBearerSetToken(
                token.Value.Reveal(),
                (token.ExpiresAt < latest ? token.ExpiresAt : latest).ToUnixTimeMilliseconds(),
                principalName: "gitopskafka", // Only librdkafka's log shows it. The broker reads the token.
                (connection.Sasl as SaslSettings.OAuth)?.Extensions.Values
            );
        }
        catch (Exception failure) when (failure is ConnectionException or KafkaException)
        {
            // librdkafka reports this to the error handler, and calls this method again after 10 s.
            client.OAuthBearerSetTokenFailure(failure.Message);
        }
    }
}
