using System.Net;
using GitOpsKafka.Webhook.Certificates;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Configures the listeners of the webhook: HTTPS for reviews, and plain HTTP for health checks and metrics.
/// </summary>
internal static class KestrelSetup
{
    public static void Configure(KestrelServerOptions kestrel, WebhookOptions options, ServingCertificate serving)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(5);
        // The review endpoint enforces its own limit, because Kestrel's limit would hide the UID that a denial must
        // contain.
        kestrel.Limits.MaxRequestBodySize = null;
        Bind(kestrel, options.EndPoint, listen =>
        {
            listen.Protocols = HttpProtocols.Http1;
            listen.UseHttps(
                new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(serving.CreateTlsOptions()) }
            );
        });
        Bind(kestrel, new IPEndPoint(options.EndPoint.Address, options.HealthPort), listen =>
            listen.Protocols = HttpProtocols.Http1
        );
    }

    /// <summary>
    /// Binds to the endpoint. 0.0.0.0 means all IPv4 and IPv6 addresses, because some Kubernetes clusters have only
    /// IPv6.
    /// </summary>
    private static void Bind(KestrelServerOptions kestrel, IPEndPoint endPoint, Action<ListenOptions> configure)
    {
        if (endPoint.Address.Equals(IPAddress.Any))
            kestrel.ListenAnyIP(endPoint.Port, configure);
        else
            kestrel.Listen(endPoint, configure);
    }
}
