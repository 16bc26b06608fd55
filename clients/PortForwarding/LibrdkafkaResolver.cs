using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Runtime.InteropServices;
using Confluent.Kafka;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// Resolves forwarded broker names to loopback listeners for librdkafka, which opens its own sockets. librdkafka still
/// verifies the certificate against the name that the broker advertises. Thread-safe. Source: rd_getaddrinfo in
/// librdkafka's rdaddr.c.
/// </summary>
internal sealed class LibrdkafkaResolver(PortForwarder forwarder, ILogger logger)
{
    private const string BootstrapServers = "bootstrap.servers";

    private readonly Lock _gate = new();
    private (nint Resolve, nint Connect)? _callbacks;

    /// <summary>Builds a client that uses the forwarder, if there is one.</summary>
    /// <param name="build">Builds the client from its configuration.</param>
    public static TClient BuildClient<TClient>(
        PortForwarder? forwarder,
        IEnumerable<KeyValuePair<string, string>> config,
        Func<IEnumerable<KeyValuePair<string, string>>, TClient> build
    )
        where TClient : IClient => forwarder is null ? build(config) : forwarder.Resolver.Build(config, build);

    /// <summary>Parses a comma-separated list of <c>[PROTOCOL://]HOST[:PORT]</c>.</summary>
    public static IEnumerable<(string Host, int Port)> ParseServers(string servers)
    {
        foreach (var server in servers.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries))
        {
            var address = server.Split("://")[^1];
            var colon = address.LastIndexOf(':');
            if (colon > 0 && ushort.TryParse(address.AsSpan(colon + 1), CultureInfo.InvariantCulture, out var port))
                yield return (address[..colon], port);
            else
                yield return (address, 9092);
        }
    }

    /// <summary>
    /// The callback can only be set on a client that exists, and a client connects as soon as it has an address. So
    /// forwarded bootstrap servers are added after the callback.
    /// </summary>
    private TClient Build<TClient>(
        IEnumerable<KeyValuePair<string, string>> config,
        Func<IEnumerable<KeyValuePair<string, string>>, TClient> build
    )
        where TClient : IClient
    {
        var properties = new Dictionary<string, string>(config, StringComparer.Ordinal);
        var servers = properties.GetValueOrDefault(BootstrapServers, "");
        var isDeferred = ParseServers(servers).Any(server => forwarder.MayForward(server.Host));
        if (isDeferred)
            properties.Remove(BootstrapServers);
        var client = build(properties);
        try
        {
            var (resolve, connect) = GetCallbacks();
            LibrdkafkaInterop.SetCallbacks(client.Handle, resolve, connect);
            if (isDeferred)
                client.AddBrokers(servers);
            return client;
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }

    private (nint Resolve, nint Connect) GetCallbacks()
    {
        lock (_gate)
        {
            return _callbacks ??= (
                Pin<LibrdkafkaInterop.ResolveCallback>(Resolve),
                Pin<LibrdkafkaInterop.ConnectCallback>(
                    (socket, address, length, _, _) => forwarder.Relays.Clients.Connect(socket, address, length)
                )
            );
        }
    }

    private static nint Pin<T>(T callback)
        where T : Delegate
    {
        // The handle is never freed, because a broker thread may call the delegate until the process exits.
        _ = GCHandle.Alloc(callback);
        return Marshal.GetFunctionPointerForDelegate(callback);
    }

    /// <summary>Runs on a broker thread. The system creates every result, so the system also frees it.</summary>
    private int Resolve(nint node, nint service, nint hints, nint result, nint opaque)
    {
        if (node == 0)
        {
            SystemResolver.Free(result);
            return 0;
        }

        return FindRelay(Marshal.PtrToStringUTF8(node)!, Marshal.PtrToStringUTF8(service)) is { } relay
            ? SystemResolver.ResolveNumeric(relay, result)
            : SystemResolver.Resolve(node, service, hints, result);
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "librdkafka expects the callback to block its own thread.")]
    private IPEndPoint? FindRelay(string host, string? service)
    {
        try
        {
            var target = forwarder.RouteAsync(host, CancellationToken.None).GetAwaiter().GetResult();
            return target is not null && ushort.TryParse(service, CultureInfo.InvariantCulture, out var port)
                ? forwarder.Relays.Listen(target, port)
                : null;
        }
        catch (Exception failure)
        {
            // An exception in native code would end the process. The client reports the name as unresolved and retries.
            logger.RouteFailed(host, failure.Message);
            return null;
        }
    }
}
