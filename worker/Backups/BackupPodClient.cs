using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Worker.Backups;

/// <summary>Calls the first pod of a backup or a restore with its token and the active commit. Thread-safe.</summary>
internal sealed class BackupPodClient(IBackupApi api, BackupTokens tokens, WatchCaches caches)
{
    /// <summary>The token of each resource whose pod accepted it in the last call.</summary>
    private readonly ConcurrentDictionary<ObjectKey, (string Uid, Password Token)> _accepted = new();

    /// <param name="live">The live KafkaBackup or KafkaRestore.</param>
    /// <exception cref="ServerApiException">The pod did not respond with a valid report.</exception>
    /// <exception cref="KubernetesApiException">The token cannot be read.</exception>
    public async Task<JobReport> SyncAsync(KubeObject live, SyncRequest request, CancellationToken cancellationToken)
    {
        // A failed call leaves no entry, so the next call notices a Secret that was changed or deleted.
        var token =
            _accepted.TryRemove(live.Key, out var cached) && cached.Uid == live.Uid
                ? cached.Token
                : await tokens.EnsureAsync(live, cancellationToken);
        var observed = caches.IsSynced ? new ObservedState(caches.Observe()) : null;
        var commit = observed is null ? null : BackupResources.ActiveCommitOf(live, observed);
        var report = await api.SyncAsync(
            ResourceKinds.ResourceOf(live.Key),
            token,
            request with
            {
                Commit = request.Commit ?? commit,
                CreatedAt = live.At("metadata", "creationTimestamp")?.GetDateTimeOffset(),
                External = observed is null ? null : BackupResources.ExternalTargetOf(live, observed),
            },
            cancellationToken
        );
        _accepted[live.Key] = (live.Uid, token);
        return report;
    }

    /// <summary>Discards the cached token of a resource.</summary>
    public void Remove(ObjectKey resource) => _accepted.TryRemove(resource, out _);
}
