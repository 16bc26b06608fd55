namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// An admin client for a cluster whose certificate and addresses can change. It replaces the underlying client when
/// they change or when the client stops responding. The previous client is disposed of after its last call ends.
/// Thread-safe.
/// </summary>
/// <param name="resolveEndpoint">
/// Resolves the endpoint. A configured plaintext endpoint is resolved again only after a failure.
/// </param>
/// <param name="connect">Creates a client, which this instance then owns.</param>
/// <param name="refreshInterval">How long credentials are used before they are read again.</param>
internal sealed class ReconnectingKafkaAdmin(
    Func<CancellationToken, Task<KafkaEndpoint>> resolveEndpoint,
    Func<KafkaEndpoint, IKafkaAdmin> connect,
    TimeSpan refreshInterval,
    TimeProvider time
) : DelegatingKafkaAdmin, IDisposable
{
    private readonly SemaphoreSlim _gate = new(1);
    private KafkaLease? _lease;
    private KafkaEndpoint? _endpoint;
    private long _resolvedAt;
    private long _lastUsedAt;
    private volatile bool _hasFailed;
    private volatile KafkaLease? _brokenLease;

    public void Dispose()
    {
        _lease?.Retire();
        _gate.Dispose();
    }

    /// <summary>Makes the next call resolve the endpoint again.</summary>
    /// <param name="reconnect">Whether to replace the client even if the endpoint is unchanged.</param>
    public void Invalidate(bool reconnect)
    {
        if (reconnect)
            _brokenLease = _lease;
        _hasFailed = true;
    }

    /// <summary>
    /// Releases the client if it has been unused for the given time. The next call creates a new one.
    /// </summary>
    public void ReleaseIfIdle(TimeSpan idleTimeout)
    {
        // If the gate is held, a call is about to use the client.
        if (!_gate.Wait(0))
            return;
        try
        {
            if (_lease is null || time.GetElapsedTime(_lastUsedAt) < idleTimeout)
                return;
            _lease.Retire();
            _lease = null;
        }
        finally
        {
            _gate.Release();
        }
    }

    protected override async Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    )
    {
        var lease = await AcquireAsync(cancellationToken);
        try
        {
            return await invoke(lease.Admin);
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            // The client certificate or the CAs may have been rotated, so the next call resolves the endpoint again.
            _hasFailed = true;
            if (failure.InnerException is TimeoutException)
                _brokenLease = lease;
            throw;
        }
        finally
        {
            lease.Release();
        }
    }

    private async Task<KafkaLease> AcquireAsync(CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (
                _lease is null
                || _hasFailed
                || (_endpoint is { CanChange: true } && time.GetElapsedTime(_resolvedAt) >= refreshInterval)
            )
                await RefreshAsync(cancellationToken);
            _lease!.Acquire();
            _lastUsedAt = time.GetTimestamp();
            return _lease;
        }
        finally
        {
            _gate.Release();
        }
    }

    private async Task RefreshAsync(CancellationToken cancellationToken)
    {
        var endpoint = await resolveEndpoint(cancellationToken);
        (_resolvedAt, _hasFailed) = (time.GetTimestamp(), false);
        if (_lease is not null && endpoint == _endpoint && _lease != _brokenLease)
            return;
        var next = new KafkaLease(connect(endpoint));
        _lease?.Retire();
        (_lease, _endpoint) = (next, endpoint);
    }
}
