using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Runs the <see cref="FeedbackLoop"/> for the repository in the reconciler's options.</summary>
internal sealed class OwnRepositoryFeedback(
    FeedbackLoop feedback,
    RevisionTracker tracker,
    PassLoop passes,
    WatchCaches caches,
    IOptions<GitSourceOptions> git,
    IOptions<FeedbackOptions> options
)
{
    public bool IsEnabled => (options.Value.Provider ?? options.Value.NotificationUrlFile) is not null;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var receivers = FeedbackReceivers.Of(git.Value, options.Value);
        await feedback.RunAsync(receivers, tracker, passes, ReadStatus(), cancellationToken);
    }

    /// <summary>Returns the status that an earlier process reported, or null if there is none.</summary>
    private GitSourceStatus? ReadStatus()
    {
        var key = RepositoryConfigMap.KeyIn(tracker.Key.Namespace);
        if (caches.Of(ResourceType.ConfigMaps).Snapshot.GetValueOrDefault(key) is not { } configMap)
            return null;
        return ResourceJson.Read<GitSource>(OwnRepository.ToSource(configMap, tracker.Key.Name).Json).Status;
    }
}
