using System.Net;
using GitOpsKafka.Webhook.Certificates;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>Where the webhook listens: for reviews over TLS alone, and for health and metrics without.</summary>
internal static class Listening
{
    public static void Configure(KestrelServerOptions kestrel, WebhookOptions options, ServingCertificate serving)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(5);
        // ReviewEndpoint counts for itself: Kestrel's own limit would hide the uid that a refusal must carry.
        kestrel.Limits.MaxRequestBodySize = null;
        Bind(kestrel, options.EndPoint, listen =>
        {
            listen.Protocols = HttpProtocols.Http1;
            listen.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(serving.Tls()) });
        });
        Bind(kestrel, new IPEndPoint(options.EndPoint.Address, options.HealthPort), listen => listen.Protocols = HttpProtocols.Http1);
    }

    /// <summary>
    /// A review is read, judged and answered by one thread of the pool. What makes that unsafe elsewhere is that the connection stands still meanwhile: an API
    /// server sends nothing on it until it has the answer. They keep few connections, so each may hold a buffer while it waits, which saves a call of the system.
    /// </summary>
    public static void Configure(SocketTransportOptions sockets) => (sockets.UnsafePreferInlineScheduling, sockets.WaitForDataBeforeAllocatingBuffer) = (true, false);

    /// <summary>Some Kubernetes clusters have IPv6 alone: 0.0.0.0 stands for every address there is.</summary>
    private static void Bind(KestrelServerOptions kestrel, IPEndPoint point, Action<ListenOptions> configure)
    {
        if (point.Address.Equals(IPAddress.Any))
            kestrel.ListenAnyIP(point.Port, configure);
        else
            kestrel.Listen(point, configure);
    }
}
