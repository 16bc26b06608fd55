using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Worker.Setup;

namespace GitOpsKafka.Worker.EventClusters;

/// <summary>
/// Applies the default manifests of the event cluster, as a user would with kubectl. The reconciler then plans them
/// like any resource that is not managed by Git. Not thread-safe.
/// </summary>
internal sealed partial class EventClusterSeeder(
    EventCluster cluster,
    IKubernetesApi kubernetes,
    TimeProvider time,
    ILogger<EventClusterSeeder> logger
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    /// <summary>The field manager of Git, so that a manifest from Git replaces the defaults completely.</summary>
    private static readonly ApplyOptions Apply = new(MetadataKeys.FieldManager);

    private readonly Dictionary<ResourceKey, string> _lastErrors = [];

    /// <summary>Runs until it is canceled. The API server rejects the resources until the webhook is ready.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            foreach (var defaults in cluster.Defaults)
                await TrySeedAsync(defaults, cancellationToken);
            await Task.Delay(_lastErrors.Count == 0 ? Interval : RetryDelay, time, cancellationToken);
        }
    }

    private async Task TrySeedAsync(DesiredResource defaults, CancellationToken cancellationToken)
    {
        try
        {
            var manifest = defaults.Manifest;
            if (
                await InstallationSetup.SeedAsync(
                    kubernetes,
                    manifest,
                    defaults.Hash,
                    Apply,
                    IsUnedited,
                    cancellationToken
                )
            )
                LogSeeded(defaults.Key);
            _lastErrors.Remove(defaults.Key);
        }
        catch (KubernetesApiException failure)
        {
            if (_lastErrors.GetValueOrDefault(defaults.Key) != failure.Message)
                LogSeedFailed(defaults.Key, failure.Message);
            _lastErrors[defaults.Key] = failure.Message;
        }
    }

    /// <summary>The loss of a status must not revert a manual change, such as more brokers or larger volumes.</summary>
    private static bool IsUnedited(KubeObject live) => FieldOwners.ManagersOf(live, "spec").IsEmpty;

    [LoggerMessage(2400, LogLevel.Information, "Applied the default configuration of {ResourceKey}")]
    private partial void LogSeeded(ResourceKey resourceKey);

    [LoggerMessage(
        2401,
        LogLevel.Warning,
        "Failed to apply the default configuration of {ResourceKey}; retrying: {Reason}"
    )]
    private partial void LogSeedFailed(ResourceKey resourceKey, string reason);
}
