using System.Collections.Concurrent;
using GitOpsKafka.Adapters.Http;
using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.PortForwarding;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Adapters.Connect;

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

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(5);

    // Redirects are reported as errors. Otherwise the owner of these Connect workers could redirect a request to
    // another tenant's workers, which the network policies let GitOpsKafka reach. Connect runs inside the cluster, so a
    // proxy that is configured for Git must not receive these requests.
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            ConnectTimeout = ConnectTimeout,
            ConnectCallback = forwarder is null ? null : forwarder.ConnectHttpAsync,
        }
    )
    {
        // Each request has its own timeout.
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = MaxResponseBytes,
    };

    private readonly ConcurrentDictionary<ResourceKey, ReferenceHistory> _histories = new();

    public IConnectApi For(ResourceKey connect)
    {
        var history = _histories.GetOrAdd(connect, _ => new ReferenceHistory());
        if (external is not null && connect.IsExternalService())
            return ExternalConnect.Create(external, connect, options.Value.Timeout, history);

        var url = options.Value.Bootstrap.TryGetValue(connect.ToString(), out var configuredUrl)
            ? configuredUrl
            : ConnectRenderer.UrlOf(connect);
        return new ConnectHttpApi(_http, new Uri(url), connect.ToString(), options.Value.Timeout) { History = history };
    }

    public void Dispose() => _http.Dispose();
}
