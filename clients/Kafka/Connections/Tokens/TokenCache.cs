namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

/// <summary>
/// Shares one token between all connections, and replaces it before it expires. Concurrent callers share one request.
/// Thread-safe.
/// </summary>
/// <param name="request">Requests a token within its own timeout, or throws a <see cref="ConnectionException"/>.</param>
internal sealed class TokenCache(Func<Task<AccessToken>> request, TimeProvider time)
{
    /// <summary>The least time between a failed request, or the request of a rejected token, and the next one.</summary>
    public static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    /// <summary>librdkafka asks again after 80% of the lifetime, and must then get a new token.</summary>
    private const double RefreshAfter = 0.75;

    private readonly Lock _gate = new();
    private AccessToken? _token;
    private Task<AccessToken>? _request;
    private DateTimeOffset _failedAt;
    private volatile string? _subject;

    /// <summary>The subject of the last token, even if that token has expired or was discarded.</summary>
    public string? Subject => _subject;

    /// <returns>Null if the mechanism uses no tokens.</returns>
    public static TokenCache? For(SaslSettings? sasl, TimeProvider time) =>
        sasl switch
        {
            SaslSettings.OAuth oauth => new TokenCache(new OAuthTokenClient(oauth, time).RequestAsync, time),
            SaslSettings.AwsIam iam => new TokenCache(new MskTokenSource(iam, time).CreateAsync, time),
            _ => null,
        };

    /// <summary>Returns a valid token. If its replacement fails, the previous token is used until it expires.</summary>
    /// <exception cref="ConnectionException">There is no valid token, and the request failed.</exception>
    public async Task<AccessToken> GetAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await CurrentRequestAsync().WaitAsync(cancellationToken);
        }
        catch (ConnectionException) when (FindUnexpired() is { } previous)
        {
            return previous;
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // If the caller's timeout has passed, it must not report that the broker is unreachable.
            var cause = new ConnectionException(ConnectionFailure.TokenRequestFailed, "the token request timed out");
            throw new OperationCanceledException(cause.Message, cause, cancellationToken);
        }
    }

    /// <summary>Drops a token that a broker has rejected, for example because its signing key was revoked.</summary>
    public void Discard(AccessToken token)
    {
        lock (_gate)
        {
            if (ReferenceEquals(token, _token) && time.GetUtcNow() - token.IssuedAt >= RetryDelay)
                _token = null;
        }
    }

    private Task<AccessToken> CurrentRequestAsync()
    {
        lock (_gate)
        {
            var now = time.GetUtcNow();
            if (_token is { } token && now < token.IssuedAt + ((token.ExpiresAt - token.IssuedAt) * RefreshAfter))
                return Task.FromResult(token);
            if (_request is null || (_request.IsCompleted && now - _failedAt >= RetryDelay))
                _request = Task.Run(RefreshAsync, CancellationToken.None);

            // A token endpoint that has failed may also be slow, so a valid token does not wait for the retry.
            var isRetry = _token is { } previous && _failedAt > previous.IssuedAt && now < previous.ExpiresAt;
            return isRetry ? Task.FromResult(_token!) : _request;
        }
    }

    private async Task<AccessToken> RefreshAsync()
    {
        try
        {
            var token = await request();
            _subject = token.Subject;
            lock (_gate)
                _token = token;
            return token;
        }
        catch (ConnectionException)
        {
            lock (_gate)
                _failedAt = time.GetUtcNow();
            throw;
        }
    }

    private AccessToken? FindUnexpired()
    {
        lock (_gate)
            return _token is { } token && time.GetUtcNow() < token.ExpiresAt ? token : null;
    }
}
