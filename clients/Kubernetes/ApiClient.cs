using System.Net;
using System.Net.WebSockets;
using GitOpsKafka.Clients.Kubernetes.Access;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Sends and counts requests, limits their concurrency, duration and response size, and converts every failure to a
/// <see cref="KubernetesApiException"/>. Retries a request that was throttled or had an expired credential.
/// Thread-safe.
/// </summary>
internal sealed class ApiClient(ApiServerTarget target, TimeSpan timeout, TimeProvider time) : IDisposable
{
    /// <summary>
    /// The maximum number of reads in flight, and separately of writes. Watches do not count. The server rejects a
    /// request if its flow's queues are full, so a burst waits here instead (decision 0035). The limits are separate,
    /// so that writes that wait for a slow admission webhook delay no read.
    /// </summary>
    public const int MaxConcurrentRequests = 32;

    /// <summary>
    /// A page of 500 objects at etcd's size limit (1.5 MiB) would be 750 MiB, but real pages are only a few MiB.
    /// </summary>
    private const int MaxResponseBytes = 256 << 20;

    /// <summary>Keeps an idle WebSocket open through the load balancer in front of an API server.</summary>
    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(20);

    private readonly CredentialSource _credentials = new(target, time);
    private readonly KubernetesConnection _connection = new(target);
    private readonly ApiMeter _meter = new();

    // The semaphores are not disposed of, because a request may end after the client. They hold no wait handle.
    private readonly SemaphoreSlim _readSlots = new(MaxConcurrentRequests);
    private readonly SemaphoreSlim _writeSlots = new(MaxConcurrentRequests);

    /// <summary>The slots for Leases, which would expire if their renewals waited behind slow writes.</summary>
    private readonly SemaphoreSlim _leaseSlots = new(MaxConcurrentRequests);

    public long RequestCount => _meter.SentCount;

    public Task<T> SendAsync<T>(ApiRequest request, Func<ApiResponse, T> read, CancellationToken cancellationToken)
    {
        return TranslateAsync(request, SendAndReadAsync(), cancellationToken);

        async Task<T> SendAndReadAsync()
        {
            using var response = await RetryAsync(
                request,
                credential => SendAndBufferAsync(request, credential, cancellationToken),
                cancellationToken
            );
            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            return read(new ApiResponse(response.StatusCode, body));
        }
    }

    /// <summary>Sends a request and completes when the response headers arrive. The caller reads the body.</summary>
    /// <exception cref="KubernetesApiException">The server did not start the stream.</exception>
    public async Task<HttpResponseMessage> OpenAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        var response = await RetryAsync(
            request,
            credential => SendOnceAsync(request, credential, cancellationToken),
            cancellationToken
        );
        var isUpgraded = response.StatusCode == HttpStatusCode.SwitchingProtocols;
        if (request.WebSocketProtocol is null ? response.IsSuccessStatusCode : isUpgraded)
            return response;

        using (response)
        {
            await response.Content.LoadIntoBufferAsync(MaxResponseBytes, cancellationToken);
            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            throw new ApiResponse(response.StatusCode, body).ToException();
        }
    }

    /// <summary>Upgrades a request to a WebSocket, which the caller owns. It does not count as in flight.</summary>
    public async Task<WebSocket> OpenWebSocketAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var response = await TranslateAsync(request, OpenAsync(request, linked.Token), cancellationToken);
        var connection = await TranslateAsync(
            request,
            response.Content.ReadAsStreamAsync(CancellationToken.None),
            cancellationToken
        );
        return WebSocket.CreateFromStream(connection, isServer: false, request.WebSocketProtocol, KeepAlive);
    }

    /// <summary>Awaits one step of a request, and converts a missing response to an API exception.</summary>
    /// <param name="cancellationToken">The caller's token, whose cancellation is not a failure.</param>
    public async Task<T> TranslateAsync<T>(ApiRequest request, Task<T> step, CancellationToken cancellationToken)
    {
        try
        {
            return await step;
        }
        catch (Exception error) when (ApiFailures.IsNoResponse(error, cancellationToken))
        {
            _meter.RecordResponse(request, default);
            throw ApiFailures.NoResponse(request, error);
        }
    }

    public void Dispose()
    {
        _connection.Dispose();
        _credentials.Dispose();
        _meter.Dispose();
    }

    private async Task<HttpResponseMessage> RetryAsync(
        ApiRequest request,
        Func<ClientCredential, Task<HttpResponseMessage>> send,
        CancellationToken cancellationToken
    )
    {
        var budget = new RetryBudget(time);
        var hasReloaded = false;
        while (true)
        {
            var credential = await _credentials.GetAsync(rejected: null, cancellationToken);
            var response = await send(credential);
            if (response.StatusCode == HttpStatusCode.Unauthorized && !hasReloaded)
            {
                hasReloaded = true;
                await response.Content.LoadIntoBufferAsync(MaxResponseBytes, cancellationToken);
                if (credential.IsSameIdentity(await _credentials.GetAsync(credential, cancellationToken)))
                    return response;
                response.Dispose();
                continue;
            }

            if (budget.NextDelay(request.Method, response) is not { } delay)
                return response;
            response.Dispose();
            await Task.Delay(delay, time, cancellationToken);
        }
    }

    /// <summary>
    /// The timeout applies to each attempt, and includes the wait for a free slot. It excludes Retry-After and a login
    /// in a credential plugin.
    /// </summary>
    private async Task<HttpResponseMessage> SendAndBufferAsync(
        ApiRequest request,
        ClientCredential credential,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var slots = SlotsFor(request);
        await slots.WaitAsync(linked.Token);
        HttpResponseMessage? response = null;
        try
        {
            response = await SendOnceAsync(request, credential, linked.Token);
            await response.Content.LoadIntoBufferAsync(MaxResponseBytes, linked.Token);
            return response;
        }
        catch
        {
            response?.Dispose();
            throw;
        }
        finally
        {
            slots.Release();
        }
    }

    private SemaphoreSlim SlotsFor(ApiRequest request)
    {
        if (request.Type == ResourceType.Leases)
            return _leaseSlots;
        return request.Method == HttpMethod.Get ? _readSlots : _writeSlots;
    }

    private async Task<HttpResponseMessage> SendOnceAsync(
        ApiRequest request,
        ClientCredential credential,
        CancellationToken cancellationToken
    )
    {
        using var message = request.ToMessage();
        _meter.RecordSent();
        var response = await _connection.SendAsync(message, credential, cancellationToken);
        _meter.RecordResponse(request, response.StatusCode);
        return response;
    }
}
