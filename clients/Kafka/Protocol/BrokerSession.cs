namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// An authenticated connection and the API versions of the broker process behind it. The versions stay valid as long
/// as the connection, because a broker closes its connections when it restarts. Not thread-safe.
/// </summary>
internal sealed class BrokerSession(BrokerConnection connection, BrokerVersions versions) : IDisposable
{
    private bool _hasResponded;
    private bool _isMuted;

    /// <summary>
    /// Returns whether the SASL session is about to expire, after which the broker closes the connection at the next
    /// request (KIP-368). Null if the connection has no SASL session.
    /// </summary>
    public Func<bool>? HasExpired { get; init; }

    /// <summary>Called if the first request gets no response. It may throw an exception that names the cause.</summary>
    public Func<CancellationToken, Task>? ExplainFirstFailure { get; init; }

    /// <summary>
    /// Whether this idle connection must not be reused: the broker has closed it, would close it at the next request, or
    /// has muted it for a quota. A write on a muted connection could be applied long after its timeout.
    /// </summary>
    public bool IsClosed => _isMuted || HasExpired?.Invoke() == true || connection.IsClosed;

    /// <summary>Sends the request in the highest version that both sides support.</summary>
    /// <exception cref="UnsupportedApiVersionException">There is no common version.</exception>
    /// <exception cref="IOException">There is no response, or it is malformed.</exception>
    public async Task<T> SendAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken)
    {
        var version = versions.NegotiateVersion(request.Versions);
        var bytes = request.WriteBuffered?.Invoke(version) ?? request.Write(version).AsMemory();
        byte[] response;
        try
        {
            response = await connection.ExchangeAsync(bytes, request.GetBuffer, cancellationToken);
        }
        catch (IOException) when (!_hasResponded && ExplainFirstFailure is { } explain)
        {
            await explain(cancellationToken);
            throw;
        }

        _hasResponded = true;
        if (request.OnThrottled is { } report && new ResponseReader(response).ReadInt32() is > 0 and var delayMs)
        {
            _isMuted = true;
            report(TimeSpan.FromMilliseconds(delayMs));
        }

        return request.Read(version, response);
    }

    /// <summary>Sends a request that has no effect, to check that the broker still responds.</summary>
    /// <exception cref="IOException">The connection is broken.</exception>
    public Task ProbeAsync(CancellationToken cancellationToken) =>
        connection.ExchangeAsync(ApiVersionsMessage.InitialRequest, cancellationToken);

    public void Dispose() => connection.Dispose();
}
