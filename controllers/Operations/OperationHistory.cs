using System.Collections.Concurrent;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Operations;

/// <summary>
/// Decides whether a missing or waiting record shows that an operation has not run. It does not after Kubernetes was
/// rebuilt or restored. Each doubt is a phrase that follows "because". Thread-safe. See decision 0079.
/// </summary>
internal sealed class OperationHistory
{
    private const string HasRun = "it has already run according to a record that is lost or in another namespace";
    private const string MayBeRestored = "it may have run before this worker started, if Kubernetes was restored";

    /// <summary>A longer time without a worker may have been a restore of etcd.</summary>
    private static readonly TimeSpan MaxGap = TimeSpan.FromMinutes(15);

    /// <summary>The time within which another tool is assumed to create all resources of a rebuilt platform.</summary>
    private static readonly TimeSpan RebuildDuration = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<string, bool> _applied = new(StringComparer.Ordinal);
    private readonly WatchCaches _caches;
    private readonly UncachedObserver _observer;
    private readonly DateTimeOffset _startedAt;

    public OperationHistory(WatchCaches caches, UncachedObserver observer, TimeProvider time)
    {
        (_caches, _observer, _startedAt) = (caches, observer, time.GetUtcNow());
        caches.ObjectChanged += Remember;
        foreach (var key in caches.Find(ResourceType.KafkaOperations)?.Snapshot.Keys ?? [])
            Remember(key);
    }

    /// <summary>How often a waiting record is confirmed, so that a restart of the worker raises no doubt.</summary>
    public static TimeSpan ConfirmationInterval { get; } = TimeSpan.FromMinutes(5);

    public static DateTimeOffset? CreationOf(KubeObject? live) =>
        live?.At("metadata", "creationTimestamp")?.GetDateTimeOffset();

    /// <summary>Returns why a waiting record may be outdated, or null.</summary>
    public string? FindDoubt(KafkaOperation record)
    {
        if (record is not { IsWaiting: true, Spec.Remembered: true })
            return null;
        if (record.Status.ApprovalReason != HasRun && _applied.ContainsKey(record.Key.Name))
            return HasRun;
        return record.MissingApproval is null && _startedAt - record.Status.UpdatedAt > MaxGap ? MayBeRestored : null;
    }

    /// <summary>Returns why a request that seems new may have run before, or null.</summary>
    public async Task<string?> FindDoubtAsync(
        ChangeRun run,
        OperationRequest request,
        DateTimeOffset? requestedAt,
        CancellationToken cancellationToken
    )
    {
        if (!request.IsRemembered)
            return null;

        await _caches.WaitForSyncAsync(cancellationToken);
        if (_applied.ContainsKey(request.Key.Under(request.Parent).Name))
            return HasRun;
        if (requestedAt is not { } time || time - run.StartedAt > MaxGap)
            return "its age is unknown, so it may have run before";

        // A commit has whole seconds, and so has a creation time.
        var earliest = DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds());
        if (run.Desired.IsUnmanaged && time <= CreationOf(run.Resource.Live))
            earliest -= RebuildDuration;

        var parent = await _observer.GetLiveAsync(request.Parent, cancellationToken);
        var sourceKey = ResourceKinds.ObjectOf(run.Request.Cause.ActiveCommit.Source);
        var source = run.Desired.IsUnmanaged
            ? null
            : _caches.Find(sourceKey.Type)?.Snapshot.GetValueOrDefault(sourceKey);
        if (parent is null || earliest <= CreationOf(parent) || earliest <= CreationOf(source))
            return $"it may be older than {request.Parent} or its source, and may have run before a rebuild";

        return _startedAt - time > MaxGap ? MayBeRestored : null;
    }

    private void Remember(ObjectKey key)
    {
        if (
            key.Type == ResourceType.KafkaOperations
            && _caches.Of(key.Type).Snapshot.GetValueOrDefault(key) is { } live
            && KafkaOperation.Read(live)
                is { Spec.Remembered: true, Status.Phase: OperationPhase.Succeeded or OperationPhase.Unconfirmed }
        )
            _applied[key.Name] = true;
    }
}
