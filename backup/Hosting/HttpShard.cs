using System.Net;
using System.Net.Http.Json;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>Sends a shard its part of a round, and waits for the result. Thread-safe.</summary>
internal sealed class HttpShard(Uri baseUrl, ApiToken token, TimeProvider time) : IRemoteShard
{
    /// <summary>How long a shard may take after the end of the round, for its last fetches and uploads.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(2);

    public async Task<CopyResult> CopyAsync(CopyRequest request, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(request.Duration + Grace, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await SendAsync(request, linked.Token);
        }
        catch (OperationCanceledException failure) when (!cancellationToken.IsCancellationRequested)
        {
            throw Unavailable("it did not respond in time", failure);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or JsonException)
        {
            throw Unavailable(failure.Message, failure);
        }
    }

    private async Task<CopyResult> SendAsync(CopyRequest request, CancellationToken cancellationToken)
    {
        // Each round has a new connection, because a restarted pod has another address and the token can change.
        var bearer = token.Read();
        using var http = new HttpClient(HttpHandlers.ForPods(forwarder: null, TokenCertificates.ClientOptions(bearer)));
        http.Timeout = Timeout.InfiniteTimeSpan;
        using var message = new HttpRequestMessage(HttpMethod.Post, new Uri(baseUrl, CopyRequest.Route));
        message.Headers.TryAddWithoutValidation("Authorization", $"Bearer {bearer}");
        message.Content = JsonContent.Create(request, options: JobFile.Json);
        using var response = await http.SendAsync(message, cancellationToken);
        if (response.StatusCode == HttpStatusCode.ServiceUnavailable)
            throw Unavailable(await response.Content.ReadAsStringAsync(cancellationToken));
        response.EnsureSuccessStatusCode();
        return await response.Content.ReadFromJsonAsync<CopyResult>(JobFile.Json, cancellationToken)
            ?? throw Unavailable("its response is empty");
    }

    private BackupException Unavailable(string cause, Exception? failure = null) =>
        new(
            BackupReasons.ShardUnavailable,
            $"Shard {baseUrl} failed, so the coordinator copies its partitions: {cause.TrimEnd('.')}. Check its pod.",
            failure
        );
}
