namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// Reuses connections to the brokers of one cluster. A connection carries one request at a time. Thread-safe. See
/// decision 0035.
/// </summary>
/// <param name="open">Opens an authenticated connection to a broker.</param>
internal sealed class BrokerPool(Func<BrokerView, CancellationToken, Task<BrokerSession>> open, TimeProvider time)
    : IDisposable
{
    /// <summary>Further requests to the same address wait until a connection is free.</summary>
    public const int MaxConnectionsPerBroker = 8;

    /// <summary>
    /// A connection that was idle for longer is probed before it is used. If a node fails, its connections stay open on
    /// this side, and a request on one of them would wait for its whole timeout.
    /// </summary>
    public static readonly TimeSpan ProbeAfter = TimeSpan.FromSeconds(1);

    /// <summary>A connection that does not respond to the probe in this time is replaced.</summary>
    public static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Far below the idle timeouts of brokers (10 minutes) and of common load balancers.</summary>
    public static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Limits how long a connection to a bootstrap Service stays with one broker, which may no longer be ready.
    /// </summary>
    public static readonly TimeSpan MaxLifetime = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<(string Host, int Port), AddressPool> _addresses = [];
    private ITimer? _cleanup;
    private bool _isDisposed;

    /// <summary>How long a connection is used. Default <see cref="MaxLifetime"/>.</summary>
    public TimeSpan Lifetime { get; init; } = MaxLifetime;

    /// <summary>How long an unused connection is kept. Default <see cref="IdleTimeout"/>.</summary>
    public TimeSpan IdleLifetime { get; init; } = IdleTimeout;

    /// <summary>
    /// Sends a request on an idle or a new connection. If a reused connection breaks, a read is repeated on a new one.
    /// A write is never repeated, because the broker may have applied it.
    /// </summary>
    public async Task<T> SendAsync<T>(BrokerView broker, BrokerRequest<T> request, CancellationToken cancellationToken)
    {
        var address = PoolOf(broker);
        await address.Slots.WaitAsync(cancellationToken);
        try
        {
            if (await TakeIdleAsync(address, cancellationToken) is { } reused)
            {
                try
                {
                    return await SendAndReturnAsync(address, reused, request, cancellationToken);
                }
                catch (IOException) when (request.IsRead)
                {
                    // The broker closed the connection after it was checked. The read is repeated below.
                }
            }

            var openedAt = time.GetTimestamp();
            var session = await open(broker, cancellationToken);
            return await SendAndReturnAsync(address, new PooledSession(session, openedAt), request, cancellationToken);
        }
        finally
        {
            address.Slots.Release();
        }
    }

    /// <summary>Closes the idle connections. A connection that is in use is closed after its request.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _cleanup?.Dispose();
            _isDisposed = true;
            foreach (var address in _addresses.Values)
                CloseIdle(address);
        }
    }

    private AddressPool PoolOf(BrokerView broker)
    {
        lock (_gate)
        {
            if (!_addresses.TryGetValue((broker.Host, broker.Port), out var address))
                _addresses[(broker.Host, broker.Port)] = address = new AddressPool();
            return address;
        }
    }

    private async Task<T> SendAndReturnAsync<T>(
        AddressPool address,
        PooledSession pooled,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        T response;
        try
        {
            response = await pooled.Session.SendAsync(request, cancellationToken);
        }
        catch (Exception error)
            when (error is ServerApiException or NotControllerException or UnsupportedApiVersionException)
        {
            // The broker sent a complete response that reports an error, or the request was not sent.
            Return(address, pooled);
            throw;
        }
        catch
        {
            // The response may still arrive, and the next request would read it as its own.
            pooled.Session.Dispose();
            throw;
        }

        Return(address, pooled);
        return response;
    }

    private void Return(AddressPool address, PooledSession pooled)
    {
        lock (_gate)
        {
            if (_isDisposed)
            {
                pooled.Session.Dispose();
                return;
            }

            pooled.IdleSince = time.GetTimestamp();
            address.Idle.Add(pooled);
            _cleanup ??= time.CreateTimer(_ => CloseExpired(), null, IdleTimeout / 2, IdleTimeout / 2);
        }
    }

    /// <returns>Null if no idle connection is usable.</returns>
    private async Task<PooledSession?> TakeIdleAsync(AddressPool address, CancellationToken cancellationToken)
    {
        if (TakeNewest(address) is not { } pooled)
            return null;
        if (time.GetElapsedTime(pooled.IdleSince) < ProbeAfter)
            return pooled;
        using var timeout = new CancellationTokenSource(ProbeTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            await pooled.Session.ProbeAsync(linked.Token);
            return pooled;
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            pooled.Session.Dispose();
            cancellationToken.ThrowIfCancellationRequested();

            // The other idle connections are older and probably lead to the same broker process.
            lock (_gate)
                CloseIdle(address);
            return null;
        }
    }

    /// <summary>Takes the connection that was used last, so that surplus connections become idle and expire.</summary>
    private PooledSession? TakeNewest(AddressPool address)
    {
        lock (_gate)
        {
            while (address.Idle is [.., var newest])
            {
                address.Idle.RemoveAt(address.Idle.Count - 1);
                if (IsUsable(newest))
                    return newest;
                newest.Session.Dispose();
            }

            return null;
        }
    }

    private bool IsUsable(PooledSession pooled) =>
        time.GetElapsedTime(pooled.OpenedAt) < Lifetime
        && time.GetElapsedTime(pooled.IdleSince) < IdleLifetime
        && !pooled.Session.IsClosed;

    private void CloseExpired()
    {
        lock (_gate)
        {
            foreach (var address in _addresses.Values)
            {
                foreach (var expired in address.Idle.FindAll(pooled => !IsUsable(pooled)))
                {
                    address.Idle.Remove(expired);
                    expired.Session.Dispose();
                }
            }
        }
    }

    private static void CloseIdle(AddressPool address)
    {
        foreach (var pooled in address.Idle)
            pooled.Session.Dispose();
        address.Idle.Clear();
    }

    private sealed class AddressPool
    {
        public SemaphoreSlim Slots { get; } = new(MaxConnectionsPerBroker);

        /// <summary>The idle connections, in the order in which they were returned.</summary>
        public List<PooledSession> Idle { get; } = [];
    }

    private sealed record PooledSession(BrokerSession Session, long OpenedAt)
    {
        public long IdleSince { get; set; }
    }
}
