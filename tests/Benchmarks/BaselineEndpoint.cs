using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// An endpoint that reads the request body over TLS and returns a constant, which shows the cost of HTTP alone. The
/// benchmark runs it in a second process, so that its memory can be measured separately.
/// </summary>
internal static class BaselineEndpoint
{
    public const string Switch = "--baseline-endpoint";

    private static readonly byte[] ResponseBody =
        """{"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","response":{"uid":"705ab4f5-6393-11e8-b7cc-42010a800002","allowed":true}}"""u8.ToArray();

    /// <summary>Serves requests until the process receives SIGTERM.</summary>
    public static async Task RunAsync(string certificateFile, string keyFile, int port)
    {
        using var certificate = X509Certificate2.CreateFromPemFile(certificateFile, keyFile);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port, listen =>
                {
                    listen.Protocols = HttpProtocols.Http1;
                    listen.UseHttps(certificate);
                }));
        await using var application = builder.Build();
        application.MapPost("/validate", RespondAsync);
        application.MapGet("/readyz", _ => Task.CompletedTask);
        await application.RunAsync();
    }

    private static async Task RespondAsync(HttpContext context)
    {
        await context.Request.Body.CopyToAsync(Stream.Null, context.RequestAborted);
        context.Response.ContentType = "application/json";
        context.Response.ContentLength = ResponseBody.Length;
        await context.Response.Body.WriteAsync(ResponseBody, context.RequestAborted);
    }
}
