using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>
/// An admin client for a cluster whose certificate and addresses can change. It replaces the underlying client when
/// they change or when the client stops responding. The previous client still completes its calls, because its pool
/// closes a connection only after the request. Thread-safe.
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
    private IKafkaAdmin? _client;
    private KafkaEndpoint? _endpoint;
    private long _resolvedAt;
    private long _lastUsedAt;
    private volatile bool _hasFailed;
    private volatile IKafkaAdmin? _brokenClient;

    public void Dispose()
    {
        DisposeClient();
        _gate.Dispose();
    }

    /// <summary>Makes the next call resolve the endpoint again.</summary>
    /// <param name="reconnect">Whether to replace the client even if the endpoint is unchanged.</param>
    public void Invalidate(bool reconnect)
    {
        if (reconnect)
            _brokenClient = _client;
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
            if (_client is null || time.GetElapsedTime(_lastUsedAt) < idleTimeout)
                return;
            DisposeClient();
            _client = null;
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
        var client = await GetClientAsync(cancellationToken);
        try
        {
            return await invoke(client);
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            // The client certificate or the CAs may have been rotated, so the next call resolves the endpoint again.
            _hasFailed = true;
            if (failure.InnerException is TimeoutException)
                _brokenClient = client;
            throw;
        }
    }

    private async Task<IKafkaAdmin> GetClientAsync(CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (
                _client is null
                || _hasFailed
                || (_endpoint is { CanChange: true } && time.GetElapsedTime(_resolvedAt) >= refreshInterval)
            )
                await RefreshAsync(cancellationToken);
            _lastUsedAt = time.GetTimestamp();
            return _client!;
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
        if (_client is not null && endpoint == _endpoint && _client != _brokenClient)
            return;
        var next = connect(endpoint);
        DisposeClient();
        (_client, _endpoint) = (next, endpoint);
    }

    private void DisposeClient() => (_client as IDisposable)?.Dispose();
}
