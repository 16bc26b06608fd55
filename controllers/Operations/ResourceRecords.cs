using System.Collections.Immutable;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Operations;

/// <summary>
/// Keeps the records of one <see cref="OperationType"/> in step with a resource. It finds them in the watch cache, and
/// decides only from new reads. A record that the API server rejects delays nothing. Thread-safe. See decision 0079.
/// </summary>
internal sealed class ResourceRecords(
    IKubernetesApi kubernetes,
    WatchCaches caches,
    OperationStore store,
    ILogger<ResourceRecords> logger
)
{
    private const int MaxConflicts = 3;

    /// <summary>Whether the watch cache has listed the records.</summary>
    public bool AreAvailable => caches.Find(ResourceType.KafkaOperations) is { IsListed: true };

    public ObservedState Cached => new(caches.Observe());

    /// <summary>Opens, updates and finishes records. It sends no request if the cached ones are up to date.</summary>
    /// <param name="observed">The cached objects, with the views that the type reads.</param>
    /// <returns>The unfinished records.</returns>
    public async Task<List<KafkaOperation>> UpdateAsync(
        OperationType type,
        KubeObject resource,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var unfinished = type.RecordsOf(resource, observed).Where(record => !record.IsFinished).ToList();
        try
        {
            if (AreAvailable && ResourceOperations.PlanUpdates(resource, observed, type).Count > 0)
                unfinished = await RefreshAsync(type, resource, observed, cancellationToken);
            foreach (var record in unfinished)
                await new TrackedOperation(store, record).ReportProgressAsync(resource, cancellationToken);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // Another writer is ahead of the cache, and the loop of the record repeats this update.
        }
        catch (KubernetesApiException failure) when (MayContinueAfter(failure, type))
        {
            logger.OperationNotRecorded(failure, resource.Key);
        }

        return unfinished;
    }

    /// <summary>Marks the due operations as running. Call it immediately before their first write.</summary>
    /// <returns>False if a person has canceled one of them.</returns>
    /// <exception cref="KubernetesApiException">A conflict shows that the record may have been canceled just now.</exception>
    public async Task<bool> TryStartAsync(OperationType type, KubeObject resource, CancellationToken cancellationToken)
    {
        var records = await FindUnfinishedAsync(type, resource, cancellationToken);
        if (!resource.IsTerminating && records.Exists(record => record.IsCancelRequested))
            return false;
        await MarkRunningAsync(type, records.Where(record => record.IsWaiting), state: null, cancellationToken);
        return true;
    }

    /// <summary>
    /// Stores the results that the resource shows, before its deletion can hide them. The cache may still lack the record
    /// of a short operation.
    /// </summary>
    public async Task ConcludeAsync(OperationType type, KubeObject resource, CancellationToken cancellationToken)
    {
        if (AreAvailable)
            await UpdateAsync(type, resource, await ListAsync(resource, cancellationToken), cancellationToken);
    }

    /// <summary>Stores a state in the records that are running.</summary>
    public async Task SaveStateAsync(
        OperationType type,
        KubeObject resource,
        object state,
        CancellationToken cancellationToken
    )
    {
        var records = await FindUnfinishedAsync(type, resource, cancellationToken);
        await MarkRunningAsync(type, records.Where(record => record.IsRunning), state, cancellationToken);
    }

    /// <summary>Any failure but a rejection may hide a cancellation, which must prevent the write that would follow.</summary>
    private static bool MayContinueAfter(KubernetesApiException failure, OperationType type) =>
        !type.IsCancelable || failure.IsRejection;

    /// <summary>A cancellation must be found even while the cache is unavailable.</summary>
    private async Task<List<KafkaOperation>> FindUnfinishedAsync(
        OperationType type,
        KubeObject resource,
        CancellationToken cancellationToken
    )
    {
        var observed =
            AreAvailable ? Cached
            : type.IsCancelable ? await ListAsync(resource, cancellationToken)
            : null;
        return observed is null ? [] : await RefreshAsync(type, resource, observed, cancellationToken);
    }

    /// <returns>The cached objects with the current records of a resource.</returns>
    private async Task<ObservedState> ListAsync(KubeObject resource, CancellationToken cancellationToken)
    {
        var cached = Cached;
        var listed = await OperationStore.ListAsync(kubernetes, resource, cancellationToken);
        return cached with { Objects = cached.Objects.SetItem(ResourceType.KafkaOperations, listed) };
    }

    private async Task MarkRunningAsync(
        OperationType type,
        IEnumerable<KafkaOperation> records,
        object? state,
        CancellationToken cancellationToken
    )
    {
        foreach (var record in records)
        {
            try
            {
                await new TrackedOperation(store, record).MarkRunningAsync(state, cancellationToken);
            }
            catch (KubernetesApiException failure) when (MayContinueAfter(failure, type))
            {
                logger.OperationNotRecorded(failure, ResourceKinds.ObjectOf(record.Resource));
            }
        }
    }

    /// <returns>The unfinished records afterward.</returns>
    private async Task<List<KafkaOperation>> RefreshAsync(
        OperationType type,
        KubeObject resource,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var cached = ResourceOperations.Of(resource, observed).ToList();
        var records = cached.ToDictionary(record => record.Key, record => record.Live!);
        var uncertain = cached.Where(record => !record.IsFinished).Select(record => record.Key).ToHashSet();
        if (type.FindInputRecord(resource, observed) is { } input)
            uncertain.Add(input);
        for (var conflicts = 0; ; conflicts++)
        {
            try
            {
                await ReadAsync(uncertain, records, cancellationToken);

                // The resource is read last, so that an operation that has just ended does not seem new.
                if (
                    await kubernetes.GetAsync(resource.Key, cancellationToken) is not { } live
                    || live.Uid != resource.Uid
                )
                    return [];

                // A short operation ends before the status that records the commit of its request.
                if (WriteScope.RunOf(live.Key)?.RecordFor(live) is { } applied)
                    observed = observed.WithView(ResourceKinds.ResourceOf(live.Key), applied);
                foreach (var update in ResourceOperations.PlanUpdates(live, Observe(), type))
                {
                    uncertain.Add(update.Record.Key);
                    var operation = new TrackedOperation(store, update.Record);
                    await operation.ApplyAsync(update, cancellationToken);
                    records[update.Record.Key] = operation.Record.Live!;
                }
            }
            catch (KubernetesApiException outdated) when (outdated.IsConflict && conflicts < MaxConflicts)
            {
                continue;
            }
            catch (KubernetesApiException failure) when (MayContinueAfter(failure, type))
            {
                logger.OperationNotRecorded(failure, resource.Key);
            }

            return [.. type.RecordsOf(resource, Observe()).Where(record => !record.IsFinished)];
        }

        ObservedState Observe() =>
            observed with
            {
                Objects = observed.Objects.SetItem(ResourceType.KafkaOperations, records.ToImmutableDictionary()),
            };
    }

    private async Task ReadAsync(
        IEnumerable<ObjectKey> keys,
        Dictionary<ObjectKey, KubeObject> records,
        CancellationToken cancellationToken
    )
    {
        foreach (var key in keys)
        {
            if (await kubernetes.GetAsync(key, cancellationToken) is { } record)
                records[key] = record;
            else
                records.Remove(key);
        }
    }
}
