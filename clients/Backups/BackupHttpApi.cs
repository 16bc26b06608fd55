using System.Net.Http.Headers;
using System.Security.Authentication;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Clients.Backups;

/// <summary>
/// Reaches the first pod of a backup or a restore by its DNS name or at a configured address. Thread-safe.
/// </summary>
/// <param name="forwarder">Null if every pod is reached directly.</param>
public sealed class BackupHttpApi(IOptions<KafkaAdminOptions> options, PortForwarder? forwarder = null) : IBackupApi
{
    /// <summary>The lists in a report are bounded. The limit also bounds what a pod can add to a status.</summary>
    private const int MaxResponseBytes = 256 << 10;

    private static readonly JsonSerializerOptions Json = new(ResourceJson.Options)
    {
        RespectNullableAnnotations = true,
    };

    public async Task<JobReport> SyncAsync(
        ResourceKey resource,
        Password token,
        SyncRequest request,
        CancellationToken cancellationToken
    )
    {
        var url = options.Value.Bootstrap.TryGetValue(resource.ToString(), out var configured)
            ? configured
            : BackupRenderer.UrlOf(resource);
        // Only this token verifies the certificate of the pod, so the call has its own connection.
        using var http = new HttpClient(
            HttpHandlers.ForPods(forwarder, TokenCertificates.ClientOptions(token.Reveal()))
        )
        {
            Timeout = options.Value.Timeout,
            MaxResponseContentBufferSize = MaxResponseBytes,
        };
        var address = new UriBuilder(url) { Scheme = Uri.UriSchemeHttps, Path = BackupJob.SyncRoute };
        using var message = new HttpRequestMessage(HttpMethod.Post, address.Uri)
        {
            Content = new StringContent(JsonSerializer.Serialize(request, Json), Encoding.UTF8, "application/json"),
        };
        message.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token.Reveal());
        try
        {
            using var response = await http.SendAsync(message, cancellationToken);
            if (!response.IsSuccessStatusCode)
                throw Failure(
                    resource,
                    $"responded with HTTP {(int)response.StatusCode}",
                    code: (int)response.StatusCode
                );
            return Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken));
        }
        catch (HttpRequestException failure) when (failure.InnerException is AuthenticationException)
        {
            const string Hint = "a regenerated token reaches the pod within about a minute";
            throw Failure(resource, $"has no certificate for the token; {Hint}", failure);
        }
        catch (HttpRequestException failure)
        {
            throw Failure(resource, $"did not respond: {failure.Message}", failure);
        }
        catch (OperationCanceledException timeout) when (!cancellationToken.IsCancellationRequested)
        {
            throw Failure(resource, "did not respond in time; check that no NetworkPolicy blocks its port", timeout);
        }
        catch (JsonException malformed)
        {
            throw Failure(resource, "sent an invalid report; check that its image is a GitOpsKafka image", malformed);
        }
    }

    private static JobReport Parse(byte[] content)
    {
        var report = JsonSerializer.Deserialize<JobReport>(content, Json)
            ?? throw new JsonException("the body is null");
        return IsComplete(report) ? report : throw new JsonException("a required value is missing");
    }

    /// <summary>
    /// Checks the values that the serializer leaves null: list items and omitted constructor arguments.
    /// </summary>
    private static bool IsComplete(JobReport report)
    {
        var backup = report.Backup ?? new BackupReport();
        CheckpointSummary?[] optionalCheckpoints = [backup.First, report.Restore?.Checkpoint];
        JobFault?[] optionalFaults = [report.Fault, backup.LastDrill?.Fault];
        return backup
                .Recent.Concat(optionalCheckpoints.OfType<CheckpointSummary>())
                .All(point => point?.Hash is not null)
            && backup
                .Warnings.Concat(optionalFaults.OfType<JobFault>())
                .All(fault => fault is { Reason: not null, Message: not null })
            && backup.Defects.All(defect => defect is { Topic: not null, Problem: not null })
            && backup.Gaps.All(gap => gap?.Topic is not null)
            && (report.Restore?.Warnings ?? []).All(warning => warning is not null);
    }

    private static ServerApiException Failure(
        ResourceKey resource,
        string problem,
        Exception? cause = null,
        int? code = null
    ) =>
        new(isRejection: false, $"pod {BackupRenderer.PodKeyOf(resource).Name} {problem}", cause)
        {
            Server = IBackupApi.Server,
            Code = code,
        };
}
