using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// One watch request. It opens on the first read, converts failures to API exceptions and owns the deadline. Not
/// thread-safe.
/// </summary>
internal sealed class ApiWatch(
    ApiClient client,
    ApiRequest request,
    CancellationTokenSource deadline,
    CancellationToken cancellationToken
) : IAsyncDisposable
{
    private readonly CancellationTokenSource _linked = CancellationTokenSource.CreateLinkedTokenSource(
        deadline.Token,
        cancellationToken
    );
    private HttpResponseMessage? _response;
    private WatchStream? _stream;

    /// <summary>Reads the next event, or returns null at the end of the watch.</summary>
    public async Task<WatchEvent?> ReadAsync()
    {
        try
        {
            _stream ??= await OpenAsync();
            return await _stream.ReadAsync(_linked.Token);
        }
        catch (Exception error) when (ApiFailures.IsNoResponse(error, cancellationToken))
        {
            throw client.RecordNoResponse(request, error);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_stream is not null)
            await _stream.DisposeAsync();
        _response?.Dispose();
        _linked.Dispose();
        deadline.Dispose();
    }

    private async Task<WatchStream> OpenAsync()
    {
        _response = await client.OpenAsync(request, _linked.Token);
        if (!_response.IsSuccessStatusCode)
            throw new ApiResponse(
                _response.StatusCode,
                await _response.Content.ReadAsByteArrayAsync(_linked.Token)
            ).ToException();
        return new WatchStream(request.Type, await _response.Content.ReadAsStreamAsync(_linked.Token));
    }
}
