using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>A webhook that allows every request and records the last review that it received.</summary>
internal sealed class ReviewRecorder : IAsyncDisposable
{
    /// <summary>The label that selects the objects for this webhook.</summary>
    public const string Label = "recorded";

    private readonly WebApplication _application;
    private readonly X509Certificate2 _certificate;
    private readonly LoopbackPort _port = LoopbackPort.Reserve();

    public ReviewRecorder(TempFolder folder, CertificateAuthority ca)
    {
        var (certificate, key) = (folder.File("recorder.crt"), folder.File("recorder.key"));
        ca.WriteServerCertificate(certificate, key, LoopbackPort.Host);
        _certificate = X509Certificate2.CreateFromPemFile(certificate, key);
        Configuration = $$"""
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: recorder}
            webhooks:
              - name: recorder.gitopskafka.io
                admissionReviewVersions: [v1]
                clientConfig: {url: 'https://{{_port.Address}}/', caBundle: {{ca.CaBundle}}}
                rules: [{apiGroups: [gitopskafka.io], apiVersions: [v1alpha1], resources: ['*'], operations: [UPDATE]}]
                objectSelector:
                  matchLabels: { {{Label}}: "yes" }
                failurePolicy: Ignore
                sideEffects: None

            """;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
                kestrel.Listen(IPAddress.Loopback, _port.Number, listen => listen.UseHttps(_certificate))
            );
        _application = builder.Build();
        _application.MapPost("/", RespondAsync);
    }

    /// <summary>The ValidatingWebhookConfiguration with this webhook's address, as YAML.</summary>
    public string Configuration { get; }

    /// <summary>The body of the last review, or null before the first review.</summary>
    public byte[]? LastReview { get; private set; }

    public Task StartAsync() => _application.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _application.DisposeAsync();
        _certificate.Dispose();
        _port.Dispose();
    }

    private async Task RespondAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted);
        LastReview = body.ToArray();
        using var review = JsonDocument.Parse(LastReview);
        var uid = review.RootElement.GetProperty("request").GetProperty("uid").GetString();
        await context.Response.WriteAsJsonAsync(
            new
            {
                apiVersion = "admission.k8s.io/v1",
                kind = "AdmissionReview",
                response = new { uid, allowed = true },
            },
            context.RequestAborted
        );
    }
}
