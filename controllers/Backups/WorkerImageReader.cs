using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Backups;

/// <summary>
/// Reads the image of the installation from the worker's StatefulSet. Every installer and every image override ends up
/// there, and all workers read the same value during an upgrade. Thread-safe.
/// </summary>
internal sealed class WorkerImageReader(
    IKubernetesApi kubernetes,
    InstallationNamespace installation,
    TimeProvider time,
    ILogger<WorkerImageReader> logger
)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(30);

    private readonly ObjectKey _key = new(ResourceType.StatefulSets, installation.Name, "gitopskafka-worker");
    private readonly MessageDeduplicator _failures = new(time);
    private volatile CachedImage? _cached;

    /// <returns>Null if the StatefulSet does not exist or may not be read, as can happen outside Kubernetes.</returns>
    /// <exception cref="KubernetesApiException">The API server did not respond.</exception>
    public async Task<WorkerImage?> ReadAsync(CancellationToken cancellationToken)
    {
        if (_cached is { } cached && time.GetElapsedTime(cached.ReadAt) < MaxAge)
            return cached.Image;

        WorkerImage? image = null;
        try
        {
            if (await kubernetes.GetAsync(_key, cancellationToken) is { } statefulSet)
                image = ImageOf(statefulSet);
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            if (_failures.IsNew(_key, rejection.Message))
                logger.WorkerImageUnreadable(rejection, _key);
        }

        _cached = new CachedImage(image, time.GetTimestamp());
        return image;
    }

    private static WorkerImage? ImageOf(KubeObject statefulSet)
    {
        var container = ItemsOf(statefulSet, "containers").Find(candidate => Text(candidate, "name") == "worker");
        if (Text(container, "image") is not { } name)
            return null;

        return new WorkerImage
        {
            Name = name,
            PullPolicy = Text(container, "imagePullPolicy"),
            PullSecrets =
            [
                .. ItemsOf(statefulSet, "imagePullSecrets")
                    .Select(secret => Text(secret, "name"))
                    .OfType<string>()
                    .Distinct(StringComparer.Ordinal),
            ],
        };
    }

    private static List<JsonElement> ItemsOf(KubeObject statefulSet, string field) =>
        statefulSet.At("spec", "template", "spec", field) is { ValueKind: JsonValueKind.Array } items
            ? [.. items.EnumerateArray()]
            : [];

    private static string? Text(JsonElement owner, string field) =>
        owner.ValueKind == JsonValueKind.Object && owner.TryGetProperty(field, out var value)
            ? value.GetString()
            : null;

    private sealed record CachedImage(WorkerImage? Image, long ReadAt);
}
