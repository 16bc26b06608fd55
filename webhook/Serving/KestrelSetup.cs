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
        kestrel.Bind(options.EndPoint.Address, options.EndPoint.Port, listen =>
        {
            listen.Protocols = HttpProtocols.Http1;
            listen.UseHttps(
                new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(serving.CreateTlsOptions()) }
            );
        });
        kestrel.Bind(options.EndPoint.Address, options.HealthPort, listen => listen.Protocols = HttpProtocols.Http1);
    }
}
