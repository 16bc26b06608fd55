using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>A validating webhook on loopback that imitates a policy of a Kubernetes provider.</summary>
internal sealed class PolicyWebhook : IAsyncDisposable
{
    private readonly ControlPlane _cluster;
    private readonly WebApplication _application;
    private readonly X509Certificate2 _certificate;
    private readonly LoopbackPort _port = LoopbackPort.Reserve();

    /// <param name="findViolation">Returns why an object is denied, or null to admit it.</param>
    public PolicyWebhook(ControlPlane cluster, Func<JsonNode, Task<string?>> findViolation)
    {
        _cluster = cluster;
        _certificate = cluster.Ca.IssueServerCertificate();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
                kestrel.Listen(IPAddress.Loopback, _port.Number, listen => listen.UseHttps(_certificate))
            );
        _application = builder.Build();
        _application.MapPost("/", context => ReviewAsync(context, findViolation));
    }

    /// <summary>Registers the webhook, and waits until the API server calls it.</summary>
    /// <param name="resource">A resource of the core group, such as <c>pods</c>.</param>
    /// <param name="violation">A manifest that the policy must deny.</param>
    public async Task EnforceAsync(string resource, string violation)
    {
        await _application.StartAsync();
        var configuration = $$"""
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: provider-policy}
            webhooks:
              - name: policy.example.com
                admissionReviewVersions: [v1]
                clientConfig: {url: 'https://{{_port.Address}}/', caBundle: {{_cluster.Ca.CaBundle}} }
                rules: [{apiGroups: [""], apiVersions: [v1], resources: [{{resource}}], operations: [CREATE]}]
                timeoutSeconds: 30
                sideEffects: None
            """;
        (await _cluster.Kubectl.ApplyAsync(configuration, default)).EnsureSuccess();
        await Eventually.TrueAsync(
            async () =>
            {
                var run = await _cluster.Kubectl.RunAsync(violation, default, "create", "--dry-run=server", "-f", "-");
                return run.Error.Contains("\"policy.example.com\" denied the request", StringComparison.Ordinal);
            },
            "the policy to deny a violation"
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _application.DisposeAsync();
        _certificate.Dispose();
        _port.Dispose();
    }

    private static async Task ReviewAsync(HttpContext context, Func<JsonNode, Task<string?>> findViolation)
    {
        var review = await JsonNode.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted);
        var request = review!["request"]!;
        var message = await findViolation(request["object"]!);
        var response = new
        {
            uid = (string?)request["uid"],
            allowed = message is null,
            status = new { message },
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
