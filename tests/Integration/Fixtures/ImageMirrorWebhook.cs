using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// A mutating webhook on loopback that acts like a typical policy engine: it moves the image of a StatefulSet to a
/// mirror and removes the fixed <c>fsGroup</c>.
/// </summary>
internal sealed class ImageMirrorWebhook : IAsyncDisposable
{
    public const string Name = "image-mirror";

    public const string Prefix = "mirror.example.com/";

    private const string PodSpecPath = "/spec/template/spec";

    private readonly WebApplication _application;
    private readonly X509Certificate2 _certificate;
    private readonly LoopbackPort _port = LoopbackPort.Reserve();

    /// <param name="cluster">The KafkaCluster whose StatefulSets are mutated.</param>
    public ImageMirrorWebhook(CertificateAuthority ca, string cluster)
    {
        _certificate = ca.IssueServerCertificate();
        Configuration = $$"""
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: {name: {{Name}} }
            webhooks:
              - name: mirror.example.com
                admissionReviewVersions: [v1]
                clientConfig: {url: 'https://{{_port.Address}}/', caBundle: {{ca.CaBundle}} }
                rules: [{apiGroups: [apps], apiVersions: [v1], resources: [statefulsets], operations: [CREATE, UPDATE]}]
                objectSelector:
                  matchLabels: {gitopskafka.io/cluster: {{cluster}} }
                timeoutSeconds: 30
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
        _application.MapPost("/", MutateAsync);
    }

    /// <summary>The MutatingWebhookConfiguration as YAML.</summary>
    public string Configuration { get; }

    public Task StartAsync() => _application.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _application.DisposeAsync();
        _certificate.Dispose();
        _port.Dispose();
    }

    private static async Task MutateAsync(HttpContext context)
    {
        var review = await JsonNode.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted);
        var request = review!["request"]!;
        var pod = request["object"]!["spec"]!["template"]!["spec"]!;
        var image = (string)pod["containers"]![0]!["image"]!;
        var operations = new List<object>();
        if (!image.StartsWith(Prefix, StringComparison.Ordinal))
            operations.Add(
                new
                {
                    op = "replace",
                    path = $"{PodSpecPath}/containers/0/image",
                    value = Prefix + image,
                }
            );
        if (pod["securityContext"]?["fsGroup"] is not null)
            operations.Add(new { op = "remove", path = $"{PodSpecPath}/securityContext/fsGroup" });

        var patch = JsonSerializer.SerializeToUtf8Bytes(operations);
        var response = new
        {
            uid = (string?)request["uid"],
            allowed = true,
            patchType = "JSONPatch",
            patch,
        };
        await context.Response.WriteAsJsonAsync(
            new
            {
                apiVersion = "admission.k8s.io/v1",
                kind = "AdmissionReview",
                response,
            },
            context.RequestAborted
        );
    }
}
