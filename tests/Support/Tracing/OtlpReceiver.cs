using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Support.Tracing;

/// <summary>An OTLP collector on loopback that records the spans that it receives.</summary>
internal sealed class OtlpReceiver : IAsyncDisposable
{
    private const int GrpcPrefixLength = 5;

    private readonly ConcurrentQueue<OtlpSpan> _spans = new();
    private readonly WebApplication _application;
    private readonly bool _isGrpc;

    private OtlpReceiver(bool isGrpc)
    {
        _isGrpc = isGrpc;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var protocols = isGrpc ? HttpProtocols.Http2 : HttpProtocols.Http1;
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, listen => listen.Protocols = protocols)
        );
        _application = builder.Build();
        _application.Run(ServeAsync);
    }

    public string Url => _application.Urls.Single();

    public IReadOnlyList<OtlpSpan> Spans => [.. _spans];

    /// <summary>The requests. The body is decoded as Latin-1, so that a test can search all its strings.</summary>
    public ConcurrentQueue<(string Path, string Authorization, string Body)> Requests { get; } = new();

    /// <summary>Runs after the spans of a request are recorded. It can delay or change the response.</summary>
    public Func<HttpContext, Task> Respond { get; set; } = _ => Task.CompletedTask;

    public static async Task<OtlpReceiver> StartAsync(bool isGrpc = false)
    {
        var receiver = new OtlpReceiver(isGrpc);
        await receiver._application.StartAsync();
        return receiver;
    }

    public async Task<OtlpSpan> WaitForAsync(Func<OtlpSpan, bool> matches)
    {
        // Only a failing test reaches the last attempt.
        for (var attempt = 0; attempt < 3000; attempt++)
        {
            if (_spans.FirstOrDefault(matches) is { } span)
                return span;
            await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System);
        }

        throw new TimeoutException($"No span matches. Received: {string.Join(", ", _spans.Select(span => span.Name))}");
    }

    /// <summary>Waits for the ancestors of a span, and returns the path from the root of the trace to the span.</summary>
    public async Task<List<OtlpSpan>> WaitForPathAsync(OtlpSpan span)
    {
        List<OtlpSpan> path = [span];
        while (path[0].ParentId is { Length: > 0 } parentId)
            path.Insert(0, await WaitForAsync(parent => parent.Id == parentId && parent.TraceId == span.TraceId));
        return path;
    }

    public List<OtlpSpan> ChildrenOf(OtlpSpan parent) => [.. _spans.Where(span => span.ParentId == parent.Id)];

    public ValueTask DisposeAsync() => _application.DisposeAsync();

    private async Task ServeAsync(HttpContext context)
    {
        using var buffer = new MemoryStream();
        await context.Request.Body.CopyToAsync(buffer, context.RequestAborted);
        var body = buffer.ToArray()[(_isGrpc ? GrpcPrefixLength : 0)..];
        var authorization = context.Request.Headers.Authorization.ToString();
        Requests.Enqueue((context.Request.Path.ToString(), authorization, Encoding.Latin1.GetString(body)));
        foreach (var span in OtlpSpan.Decode(body))
            _spans.Enqueue(span);
        await Respond(context);
        if (!_isGrpc)
            return;
        context.Response.ContentType = "application/grpc";
        await context.Response.Body.WriteAsync(new byte[GrpcPrefixLength], context.RequestAborted);
        context.Response.AppendTrailer("grpc-status", "0");
    }
}
