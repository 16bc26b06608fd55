using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Bus;

namespace GitOpsKafka.Cli.Run.Broker;

/// <summary>
/// A minimal Kafka broker for the event topic of <c>demo</c> and <c>run</c>. It listens on loopback and requires a
/// random password, because events contain the user's manifests and the worker applies them. The mock brokers of
/// librdkafka cannot authenticate a client. Thread-safe.
/// </summary>
internal sealed class EmbeddedBroker : IAsyncDisposable
{
    private const int MaxLoginBytes = 1 << 10;
    private const int MaxPendingLogins = 128;

    /// <summary>Exceeds every <see cref="BusOptions.MaxEventBytes"/>, because a producer retries forever.</summary>
    private const int MaxRequestBytes = 100 << 20;

    private static readonly TimeSpan LoginTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan AcceptBackoff = TimeSpan.FromMilliseconds(100);

    private readonly string _password = RandomNumberGenerator.GetHexString(64);
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _lock = new();
    private readonly List<Socket> _pendingLogins = [];
    private readonly BrokerPartition[] _partitions = [new(), new(), new(), new()];
    private readonly TimeProvider _time;
    private readonly string _topic;
    private readonly BrokerRequests _requests;
    private readonly Task _accepting;

    /// <param name="directory">The directory that keeps the topic across restarts; null to keep it in memory.</param>
    /// <exception cref="IOException">Another process uses the directory, or its files are damaged.</exception>
    public EmbeddedBroker(TimeProvider time, string topic = BusOptions.DefaultTopic, string? directory = null)
    {
        if (directory is not null)
            OpenPartitions(directory);
        _time = time;
        _topic = topic;
        _listener.Start();
        _requests = new BrokerRequests((IPEndPoint)_listener.LocalEndpoint, topic, _partitions);
        _accepting = Task.Run(AcceptAsync);
    }

    /// <summary>Returns the options of a client. They contain the password.</summary>
    public BusOptions CreateOptions(string spoolDirectory) =>
        new()
        {
            BootstrapServers = $"{_listener.LocalEndpoint}",
            Topic = _topic,
            SpoolDirectory = spoolDirectory,
            CreateTopic = false,
            Kafka =
            {
                ["security.protocol"] = "SASL_PLAINTEXT",
                ["sasl.mechanism"] = BrokerLogin.Mechanism,
                ["sasl.username"] = BrokerLogin.User,
                ["sasl.password"] = _password,
                // A waiting fetch delays the other requests of its connection, and the end-of-partition signal.
                ["fetch.wait.max.ms"] = "100",
            },
        };

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting;
        _listener.Dispose();
        _stop.Dispose();
        ClosePartitions();
    }

    private void OpenPartitions(string directory)
    {
        // On Windows, the directory inherits the permissions of the user's profile.
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(directory);
        else
            Directory.CreateDirectory(
                directory,
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            );
        try
        {
            foreach (var (index, partition) in _partitions.Index())
                partition.Open(Path.Combine(directory, $"{index}"));
        }
        catch
        {
            ClosePartitions();
            throw;
        }
    }

    private void ClosePartitions()
    {
        foreach (var partition in _partitions)
            partition.Dispose();
    }

    private static async Task<byte[]> ReadAsync(NetworkStream stream, int maxBytes, CancellationToken cancellationToken)
    {
        var prefix = new byte[sizeof(int)];
        await stream.ReadExactlyAsync(prefix, cancellationToken);
        var size = BinaryPrimitives.ReadUInt32BigEndian(prefix);
        var request = size <= maxBytes ? new byte[size] : throw new IOException("the request is too large");
        await stream.ReadExactlyAsync(request, cancellationToken);
        return request;
    }

    private async Task AcceptAsync()
    {
        var connections = new List<Task>();
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var socket = await _listener.AcceptSocketAsync(_stop.Token);
                BeginLogin(socket);
                connections.RemoveAll(connection => connection.IsCompletedSuccessfully);
                connections.Add(Task.Run(() => ServeAsync(socket)));
            }
            catch (Exception failure) when (failure is SocketException or OperationCanceledException)
            {
                // A connection that is reset before it is accepted must not stop the broker.
                await Task.Delay(AcceptBackoff, _time, _stop.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        await Task.WhenAll(connections);
    }

    /// <summary>
    /// Limits the sockets of clients without the password. It closes the oldest, so that idle connections cannot lock
    /// out a new client.
    /// </summary>
    private void BeginLogin(Socket socket)
    {
        Socket oldest;
        lock (_lock)
        {
            _pendingLogins.Add(socket);
            if (_pendingLogins.Count <= MaxPendingLogins)
                return;
            oldest = _pendingLogins[0];
            _pendingLogins.RemoveAt(0);
        }

        oldest.Dispose();
    }

    private void EndLogin(Socket socket)
    {
        lock (_lock)
            _pendingLogins.Remove(socket);
    }

    private async Task ServeAsync(Socket socket)
    {
        try
        {
            socket.NoDelay = true;
            await using var stream = new NetworkStream(socket);
            if (!await AuthenticateAsync(stream))
                return;
            EndLogin(socket);
            while (true)
            {
                var request = await ReadAsync(stream, MaxRequestBytes, _stop.Token);
                await stream.WriteAsync(await RespondAsync(request), _stop.Token);
            }
        }
        catch (Exception failure)
            when (failure
                    is IOException
                        or UnauthorizedAccessException
                        or SocketException
                        or OperationCanceledException
                        or ObjectDisposedException
            )
        {
            // The client has left, or sent an invalid request. Kafka also reports that by closing the connection. After
            // a failed write to disk, the client reports the closed connection and keeps its events in the spool.
        }
        finally
        {
            EndLogin(socket);
            socket.Dispose();
        }
    }

    private async Task<bool> AuthenticateAsync(NetworkStream stream)
    {
        using var timeout = new CancellationTokenSource(LoginTimeout, _time);
        using var login = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, _stop.Token);
        while (true)
        {
            var exchange = new BrokerExchange(await ReadAsync(stream, MaxLoginBytes, login.Token));
            var result = BrokerLogin.Handle(exchange, _password);
            await stream.WriteAsync(exchange.ToResponse(), login.Token);
            if (result is { } isAuthenticated)
                return isAuthenticated;
        }
    }

    private async Task<byte[]> RespondAsync(byte[] request)
    {
        var appended = _requests.NextAppend;
        var exchange = _requests.Handle(request);
        if (exchange.MaxWait <= TimeSpan.Zero)
            return exchange.ToResponse();
        await appended
            .WaitAsync(exchange.MaxWait, _time, _stop.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return _requests.Handle(request).ToResponse();
    }
}
