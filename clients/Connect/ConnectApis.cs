using GitOpsKafka.Clients.Http;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Clients.Connect;

/// <summary>
/// Creates clients that reach the Connect workers through their Service or at a configured address. Thread-safe.
/// </summary>
/// <param name="forwarder">Null if every worker is reached directly.</param>
/// <param name="external">Null if no ExternalKafkaConnect is used.</param>
public sealed class ConnectApis(
    IOptions<KafkaAdminOptions> options,
    PortForwarder? forwarder = null,
    ExternalServiceClients? external = null
) : IConnectApiProvider, IDisposable
{
    /// <summary>
    /// The limit is large enough for many connectors with their configuration. A larger response is not from Connect.
    /// </summary>
    private const int MaxResponseBytes = 64 << 20;

    private readonly HttpClient _http = new(HttpHandlers.ForPods(forwarder))
    {
        // Each request has its own timeout.
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = MaxResponseBytes,
    };

    private readonly ConcurrentDictionary<ResourceKey, ReferenceHistory> _histories = new();

    public IConnectApi For(ResourceKey connect)
    {
        var history = _histories.GetOrAdd(connect, _ => new ReferenceHistory());
        if (external is not null && ServerPolicy.IsExternal(connect))
            return ExternalConnect.Create(external, connect, options.Value.Timeout, history);

        var url = options.Value.Bootstrap.TryGetValue(connect.ToString(), out var configuredUrl)
            ? configuredUrl
            : ConnectRenderer.UrlOf(connect);
        return new ConnectHttpApi(_http, new Uri(url), connect.ToString(), options.Value.Timeout) { History = history };
    }

    public void Dispose() => _http.Dispose();
}
