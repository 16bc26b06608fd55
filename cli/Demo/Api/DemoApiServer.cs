using System.Net;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Demo.Serving;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>
/// Serves the simulated Kubernetes API on the loopback interface, so that kubectl and the other commands can connect to
/// the demo. It has no subresources, and returns 404 for unknown paths.
/// </summary>
internal sealed class DemoApiServer : IAsyncDisposable
{
    /// <summary>The limit of a real API server.</summary>
    private const int MaxBodyBytes = 3 << 20;

    private const string AccessReviewPath = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";

    private readonly ServedPlatform _platform;
    private readonly DemoCredentials _credentials;
    private readonly WebApplication _application;

    public DemoApiServer(ServedPlatform platform)
    {
        _platform = platform;
        _credentials = new DemoCredentials(platform.Time.GetUtcNow());
        // This builder reads no configuration, so no file in the user's repository can add a listener.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
                kestrel.ResponseHeaderEncodingSelector = _ => Encoding.UTF8;
                kestrel.Listen(IPAddress.Loopback, 0, listener => listener.UseHttps(_credentials.Certificate));
            });
        _application = builder.Build();
        ((IApplicationBuilder)_application).Run(HandleAsync);
    }

    /// <summary>Starts the server, and writes its kubeconfig to the demo's folder, which is private.</summary>
    /// <returns>The path of the kubeconfig.</returns>
    public async Task<string> StartAsync(string @namespace, CancellationToken cancellationToken)
    {
        await _application.StartAsync(cancellationToken);
        _platform.Supplier.SupplyNamespace(@namespace);
        var file = Path.Combine(_platform.Folder, "kubeconfig");
        var text = _credentials.ToKubeconfig(_application.Urls.Single(), @namespace);
        await File.WriteAllTextAsync(file, text, cancellationToken);
        return file;
    }

    public async ValueTask DisposeAsync()
    {
        await _application.DisposeAsync();
        _credentials.Dispose();
    }

    private static async Task<JsonNode?> ReadBodyAsync(HttpContext context)
    {
        if (context.Request.ContentType?.Contains("protobuf", StringComparison.Ordinal) == true)
        {
            throw ApiErrors.BadRequest(
                "the demo API server reads only JSON; to create an object, add "
                    + "'--dry-run=client -o yaml | kubectl apply -f -'"
            );
        }

        using var reader = new StreamReader(context.Request.Body);
        var text = await reader.ReadToEndAsync(context.RequestAborted);
        return text.Length == 0 ? null : JsonNode.Parse(text);
    }

    private async Task HandleAsync(HttpContext context)
    {
        var url = context.Request.Path.Value ?? "";
        var path = DemoApiPath.Parse(url);
        context.Response.ContentType = "application/json";
        try
        {
            if (!_credentials.Accepts(context.Request.Headers.Authorization.ToString()))
                throw new KubernetesApiException(HttpStatusCode.Unauthorized, "Unauthorized", "invalid token");
            await (path is null ? HandleOtherAsync(context, url) : HandleResourceAsync(context, path));
        }
        catch (Exception exception) when (!context.Response.HasStarted)
        {
            var failure = exception switch
            {
                KubernetesApiException rejection => rejection,
                JsonException or FormatException or BadHttpRequestException => ApiErrors.BadRequest(exception.Message),
                _ => new KubernetesApiException(HttpStatusCode.InternalServerError, "InternalError", exception.Message),
            };
            context.Response.StatusCode = (int)failure.Status;
            await context.SendAsync(DemoResponses.StatusOf(failure, path));
        }
    }

    private async Task HandleResourceAsync(HttpContext context, DemoApiPath path)
    {
        if (HttpMethods.IsGet(context.Request.Method))
        {
            await new DemoRead(_platform.Simulated, _platform.Time, context, path).RespondAsync();
            return;
        }

        var write = new DemoWrite(_platform.Simulated, context, path);
        var written = write.Execute(await ReadBodyAsync(context));
        if (!write.IsDryRun && path.Namespace is not null)
            _platform.Supplier.SupplyNamespace(path.Namespace);
        await context.SendAsync(written.ToNode());
    }

    private async Task HandleOtherAsync(HttpContext context, string url)
    {
        if (url == "/openapi/v2")
        {
            context.Response.ContentType = "application/octet-stream";
            await context.Response.Body.WriteAsync(DemoOpenApi.Version2, context.RequestAborted);
        }
        else if (url == AccessReviewPath && await ReadBodyAsync(context) is JsonObject review)
        {
            review["status"] = new JsonObject { ["allowed"] = true };
            await context.SendAsync(review);
        }
        else if (url == "/" + DemoClient.EventTopicPath)
        {
            var bus = _platform.BusOptions;
            var topic = new JsonObject
            {
                ["bootstrapServers"] = bus.BootstrapServers,
                ["topic"] = bus.Topic,
                ["properties"] = JsonSerializer.SerializeToNode(bus.Kafka),
            };
            await context.SendAsync(topic);
        }
        else if (url == "/" + ServerCall.Path && await ReadBodyAsync(context) is JsonObject body)
        {
            var call = body.Deserialize<ServerCall>(ServerCallJson.Options)!;
            await context.SendAsync(
                await call.InvokeAsync(_platform.SimulatedKafka, _platform.Connects, context.RequestAborted)
            );
        }
        else
        {
            const string Unknown = "the demo API server does not serve this path";
            await context.SendAsync(
                DemoDiscovery.Find(url)
                    ?? DemoOpenApi.Find(url)
                    ?? throw new KubernetesApiException(HttpStatusCode.NotFound, "NotFound", Unknown)
            );
        }
    }
}
