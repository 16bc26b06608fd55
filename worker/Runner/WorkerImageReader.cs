namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Reads the image of the installation from the worker's StatefulSet. Every installer and every image override ends up
/// there, and all workers read the same value during an upgrade. Thread-safe.
/// </summary>
internal sealed class WorkerImageReader(
    IKubernetesApi kubernetes,
    InstallationNamespace installation,
    IOptions<WorkerOptions> options,
    TimeProvider time,
    ILogger<WorkerImageReader> logger
)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(30);

    private readonly ObjectKey _key = new(ResourceType.StatefulSets, installation.Name, "gitopskafka-worker");
    private readonly MessageDeduplicator _failures = new(time);
    private volatile CachedImage? _cached;

    /// <returns><see cref="WorkerOptions.Image"/> if the StatefulSet is missing or may not be read.</returns>
    /// <exception cref="KubernetesApiException">The API server did not respond.</exception>
    public async Task<WorkerImage?> ReadAsync(CancellationToken cancellationToken)
    {
        if (_cached is { } cached && time.GetElapsedTime(cached.ReadAt) < MaxAge)
            return cached.Image;

        var image = options.Value.Image is { Length: > 0 } name ? new WorkerImage { Name = name } : null;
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

    /// <summary>
    /// Adds the image if pods cannot pull theirs. A plan without it would repeat a write that changes nothing, and that
    /// write would precede all other work.
    /// </summary>
    public async Task<ObservedState> AddToAsync(ObservedState observed, CancellationToken cancellationToken)
    {
        if (!DownloadImage.NeedsWorkerImage(observed))
            return observed;
        return observed with { WorkerImageName = (await ReadAsync(cancellationToken))?.Name };
    }

    private static WorkerImage? ImageOf(KubeObject statefulSet)
    {
        var container = ItemsOf(statefulSet, "containers")
            .FirstOrDefault(candidate => candidate.Text("name") == "worker");
        if (container.Text("image") is not { } name)
            return null;

        return new WorkerImage
        {
            Name = name,
            PullPolicy = container.Text("imagePullPolicy"),
            PullSecrets =
            [
                .. ItemsOf(statefulSet, "imagePullSecrets")
                    .Select(secret => secret.Text("name"))
                    .OfType<string>()
                    .Distinct(StringComparer.Ordinal),
            ],
        };
    }

    private static IEnumerable<JsonElement> ItemsOf(KubeObject statefulSet, string field) =>
        statefulSet.At("spec", "template", "spec", field).Items();

    private sealed record CachedImage(WorkerImage? Image, long ReadAt);
}
