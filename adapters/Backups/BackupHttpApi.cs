using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.PortForwarding;
using GitOpsKafka.Contracts;
using GitOpsKafka.Network;
using GitOpsKafka.Platform.BackupProtocol;
using GitOpsKafka.Platform.Kinds.Backups.Rendering;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Adapters.Backups;

/// <summary>
/// Reaches the first pod of a backup or a restore by its DNS name or at a configured address. Thread-safe.
/// </summary>
/// <param name="forwarder">Null if every pod is reached directly.</param>
public sealed class BackupHttpApi(IOptions<KafkaAdminOptions> options, PortForwarder? forwarder = null)
    : IBackupApi,
        IDisposable
{
    /// <summary>The lists in a report are bounded. The limit also bounds what a pod can add to a status.</summary>
    private const int MaxResponseBytes = 256 << 10;

    private static readonly JsonSerializerOptions Json = new(ResourceJson.Options)
    {
        RespectNullableAnnotations = true,
    };

    private readonly HttpClient _http = new(HttpHandlers.ForPods(forwarder))
    {
        Timeout = options.Value.Timeout,
        MaxResponseContentBufferSize = MaxResponseBytes,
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
        using var message = new HttpRequestMessage(HttpMethod.Post, new Uri(new Uri(url), BackupJob.SyncRoute))
        {
            Content = new StringContent(JsonSerializer.Serialize(request, Json), Encoding.UTF8, "application/json"),
        };
        message.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token.Reveal());
        try
        {
            using var response = await _http.SendAsync(message, cancellationToken);
            if (!response.IsSuccessStatusCode)
                throw Failure(resource, DescribeStatus(response.StatusCode), code: (int)response.StatusCode);
            return Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken));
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

    public void Dispose() => _http.Dispose();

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

    private static string DescribeStatus(HttpStatusCode status) =>
        status == HttpStatusCode.Unauthorized
            ? "rejected the token; a regenerated token reaches the pod within about a minute"
            : $"responded with HTTP {(int)status}";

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
