using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Access;
using GitOpsKafka.Clients.PortForwarding;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.PortForwarding;

/// <summary>
/// An API server on loopback with the Services and pods of the namespace <c>streaming</c>. It forwards the ports of a
/// pod to loopback ports, with the protocol of the kubelet.
/// </summary>
internal sealed class ForwardingApiServer : IAsyncDisposable
{
    private const string Namespace = "/api/v1/namespaces/streaming";

    private readonly WebApplication _server;
    private readonly ConcurrentDictionary<string, string> _services = new();
    private readonly ConcurrentDictionary<string, FakePod> _pods = new();
    private KubernetesHttpApi? _client;

    private ForwardingApiServer()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _server = builder.Build();
        _server.UseWebSockets();
        _server.MapGet(Namespace + "/services/{name}", GetService);
        _server.MapGet(Namespace + "/pods", ListPods);
        _server.MapGet(Namespace + "/pods/{name}/portforward", ForwardAsync);
    }

    /// <summary>The <c>POD:PORT</c> of each forwarded connection.</summary>
    public ConcurrentQueue<string> Forwarded { get; } = new();

    public bool ForbidsForwarding { get; set; }

    public KubernetesHttpApi Client => _client!;

    public static async Task<ForwardingApiServer> StartAsync()
    {
        var server = new ForwardingApiServer();
        await server._server.StartAsync();
        var target = new ApiServerTarget(
            "fake",
            new KubeconfigFile.ClusterSection { Server = server._server.Urls.First() },
            new KubeconfigFile.UserSection(),
            @namespace: null,
            new ClientEnvironment(_ => null, "")
        );
        server._client = new KubernetesHttpApi(target, TimeSpan.FromMinutes(1), TimeProvider.System, new Random(1));
        return server;
    }

    /// <summary>Creates a forwarder on a machine that resolves only the given names.</summary>
    public PortForwarder CreateForwarder(PortForwardMode mode = PortForwardMode.Auto, params string[] localNames) =>
        new(
            () => Client,
            mode,
            new LocalDns(name => Task.FromResult(localNames.Contains(name)), TimeProvider.System),
            NullLogger.Instance
        );

    /// <summary>Adds a Service that selects the pods whose names start with its own name.</summary>
    /// <param name="targetPort">A number or a quoted name. Every pod names its port 7000 <c>main</c>.</param>
    public void AddService(string name, int port, string targetPort = "7000") =>
        _services[name] = $$"""
            {"metadata": {"name": "{{name}}", "namespace": "streaming"},
             "spec": {"selector": {"app": "{{name}}"}, "ports": [{"port": {{port}}, "targetPort": {{targetPort}} }] } }
            """;

    /// <param name="localPort">The loopback port that serves the pod's ports; null to refuse connections.</param>
    public void AddPod(string name, int? localPort, bool isReady = true) => _pods[name] = new(localPort, isReady);

    public void DeletePod(string name) => _pods.TryRemove(name, out _);

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        await _server.DisposeAsync();
    }

    private static IResult Status(int code, string reason, string name, string message) =>
        Results.Json(
            new
            {
                kind = "Status",
                code,
                reason,
                message,
                details = new { name },
            },
            statusCode: code
        );

    private IResult GetService(string name) =>
        _services.TryGetValue(name, out var service)
            ? Results.Text(service)
            : Status(404, "NotFound", name, $"services \"{name}\" not found");

    private IResult ListPods(string labelSelector)
    {
        var items = _pods
            .Where(pod => pod.Key.StartsWith(labelSelector["app=".Length..], StringComparison.Ordinal))
            .OrderBy(pod => pod.Key, StringComparer.Ordinal)
            .Select(pod =>
                JsonNode.Parse(
                    $$"""
                    {"metadata": {"name": "{{pod.Key}}", "namespace": "streaming"},
                     "spec": {"containers": [{"ports": [{"name": "main", "containerPort": 7000}]}]},
                     "status": {"conditions": [{"type": "Ready", "status": "{{pod.Value.IsReady}}"}] } }
                    """
                )
            );
        return Results.Json(new { metadata = new { resourceVersion = "1" }, items });
    }

    private async Task<IResult> ForwardAsync(HttpContext context, string name, string ports)
    {
        if (ForbidsForwarding)
            return Status(403, "Forbidden", name, "User \"ada\" cannot get resource \"pods/portforward\"");
        if (!_pods.TryGetValue(name, out var pod))
            return Status(404, "NotFound", name, $"pods \"{name}\" not found");
        // The kubelet's route for port forwarding produces no JSON.
        if (context.Request.Headers.Accept == "application/json")
            return Results.StatusCode(StatusCodes.Status406NotAcceptable);
        Forwarded.Enqueue($"{name}:{ports}");
        using var socket = await context.WebSockets.AcceptWebSocketAsync("v4.channel.k8s.io");
        var port = BitConverter.GetBytes(ushort.Parse(ports, CultureInfo.InvariantCulture));
        await SendAsync(socket, [0, .. port]);
        await SendAsync(socket, [1, .. port]);
        if (pod.LocalPort is { } localPort)
        {
            using var connection = new TcpClient { NoDelay = true };
            await connection.ConnectAsync(IPAddress.Loopback, localPort);
            var stream = connection.GetStream();
            await Task.WhenAny(CopyToPodAsync(socket, stream), CopyFromPodAsync(stream, socket));
        }
        else
        {
            await SendAsync(socket, [1, .. Encoding.UTF8.GetBytes("connect: connection refused")]);
        }

        if (socket.State == WebSocketState.Open)
            await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, CancellationToken.None);
        return Results.Empty;
    }

    private static async Task CopyToPodAsync(WebSocket socket, NetworkStream pod)
    {
        var buffer = new byte[64 * 1024];
        var channelBytes = 1;
        while (await socket.ReceiveAsync(buffer.AsMemory(), CancellationToken.None) is { Count: > 0 } part)
        {
            await pod.WriteAsync(buffer.AsMemory(channelBytes..part.Count));
            channelBytes = part.EndOfMessage ? 1 : 0;
        }
    }

    /// <summary>Sends messages that are larger than the client's buffer.</summary>
    private static async Task CopyFromPodAsync(NetworkStream pod, WebSocket socket)
    {
        var buffer = new byte[100_000];
        while (await pod.ReadAsync(buffer.AsMemory(1)) is > 0 and var length)
            await SendAsync(socket, buffer[..(length + 1)]);
    }

    private static Task SendAsync(WebSocket socket, byte[] message) =>
        socket.SendAsync(new ArraySegment<byte>(message), WebSocketMessageType.Binary, true, CancellationToken.None);

    private sealed record FakePod(int? LocalPort, bool IsReady);
}
