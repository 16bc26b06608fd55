using System.Net;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// Serves the external metrics API in place of prometheus-adapter or KEDA, with the values that a test sets. The API
/// server reaches it on loopback through an ExternalName Service, so it must run on this machine. Thread-safe.
/// </summary>
internal sealed class ExternalMetricsApi : IAsyncDisposable
{
    private const string GroupVersion = "external.metrics.k8s.io/v1beta1";

    private const string ApiService = "apiservice/v1beta1.external.metrics.k8s.io";

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly CertificateAuthority _ca = new("gitopskafka test metrics");
    private readonly ConcurrentDictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, int> _reads = new(StringComparer.Ordinal);
    private readonly Kubectl _kubectl;
    private readonly X509Certificate2 _certificate;
    private readonly WebApplication _server;

    private ExternalMetricsApi(Kubectl kubectl)
    {
        _kubectl = kubectl;
        _certificate = _ca.IssueServerCertificate("external-metrics.default.svc");
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRoutingCore();
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, port => port.UseHttps(_certificate)));
        _server = builder.Build();
        _server.MapGet($"/apis/{GroupVersion}", ListMetricsAsync);
        _server.MapGet($"/apis/{GroupVersion}/namespaces/{{namespace}}/{{metric}}", ReadMetricAsync);
    }

    /// <summary>Starts the server, and waits until the API server forwards requests to it.</summary>
    public static async Task<ExternalMetricsApi> StartAsync(Kubectl kubectl)
    {
        var api = new ExternalMetricsApi(kubectl);
        try
        {
            await api._server.StartAsync(None);
            (await kubectl.ApplyAsync(api.Manifests(), None)).EnsureSuccess();
            await kubectl.GetAsync(None, "wait", ApiService, "--for=condition=Available", "--timeout=1m");
            return api;
        }
        catch
        {
            await api.DisposeAsync();
            throw;
        }
    }

    /// <param name="quantity">A Kubernetes quantity, such as <c>90M</c>. A metric without one has no result.</param>
    public void Set(string metric, string quantity) => _values[metric] = quantity;

    /// <summary>Waits for the next read of a metric. The autoscaler reads every 15 seconds.</summary>
    public Task WaitForReadAsync(string metric)
    {
        var before = _reads.GetValueOrDefault(metric);
        return Eventually.TrueAsync(
            () => Task.FromResult(_reads.GetValueOrDefault(metric) > before),
            $"the autoscaler to read {metric}",
            TimeSpan.FromMinutes(2)
        );
    }

    /// <summary>Also deletes the APIService, because an unavailable API blocks the deletion of namespaces.</summary>
    public async ValueTask DisposeAsync()
    {
        await _kubectl.RunAsync(None, "delete", "--namespace=default", ApiService, "service/external-metrics");
        await _server.DisposeAsync();
        _certificate.Dispose();
        _ca.Dispose();
    }

    private string Manifests() =>
        $$"""
            apiVersion: v1
            kind: Service
            metadata: {name: external-metrics, namespace: default}
            spec: {type: ExternalName, externalName: localhost}
            ---
            apiVersion: apiregistration.k8s.io/v1
            kind: APIService
            metadata: {name: v1beta1.external.metrics.k8s.io}
            spec:
              group: external.metrics.k8s.io
              version: v1beta1
              groupPriorityMinimum: 100
              versionPriority: 100
              caBundle: {{_ca.CaBundle}}
              service: {namespace: default, name: external-metrics, port: {{new Uri(_server.Urls.Single()).Port}} }
            """;

    /// <summary>Clients treat a group without resources as a failed discovery, so the list has a fixed entry.</summary>
    private static Task ListMetricsAsync(HttpContext context) =>
        WriteAsync(
            context,
            $$"""
            {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "{{GroupVersion}}", "resources": [
              {"name": "externalmetrics", "namespaced": true, "kind": "ExternalMetricValueList", "verbs": ["get"]}]}
            """
        );

    private Task ReadMetricAsync(HttpContext context)
    {
        var metric = (string)context.Request.RouteValues["metric"]!;
        var item = _values.TryGetValue(metric, out var value)
            ? $$"""{"metricName": "{{metric}}", "value": "{{value}}"}"""
            : "";
        _reads.AddOrUpdate(metric, 1, (_, count) => count + 1);
        return WriteAsync(
            context,
            $$"""{"kind": "ExternalMetricValueList", "apiVersion": "{{GroupVersion}}", "items": [{{item}}]}"""
        );
    }

    private static Task WriteAsync(HttpContext context, string json)
    {
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(json, context.RequestAborted);
    }
}
