using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Operations;

/// <summary>
/// Stores what <see cref="RecordPlanning"/> decides. It finds the records in the watch cache, and decides only from new
/// reads. Thread-safe. See decision 0079.
/// </summary>
internal sealed class OperationRecorder(
    IKubernetesApi kubernetes,
    WatchCaches caches,
    OperationStore store,
    ILogger<OperationRecorder> logger
)
{
    /// <summary>An edit takes two rounds of writes, and a conflict takes another.</summary>
    private const int MaxRounds = 5;

    public ObservedState Cached => new(caches.Observe());

    /// <summary>Returns the object of the latest record of a request as the API server has it, or null.</summary>
    public async Task<KubeObject?> ReadLatestAsync(OperationRequest request, CancellationToken cancellationToken)
    {
        var sequence = request.FindRecordObject(Cached) is { } cached ? OperationKey.SequenceOf(cached.Key) : 1;
        var latest = await kubernetes.GetAsync(request.RecordKey(sequence), cancellationToken);

        // Only a finished record can have a successor, which the cache may not show yet.
        while (
            latest is not null
            && KafkaOperation.Read(latest) is var record and not { IsFinished: false }
            && !(record is { IsFinal: true } && request.IsConcludedBy(record))
            && await kubernetes.GetAsync(request.RecordKey(++sequence), cancellationToken) is { } successor
        )
            latest = successor;
        return latest;
    }

    /// <summary>Returns the record that continues or concludes a request, and creates it if there is none.</summary>
    /// <param name="changeId">The change that advances the operation; null outside a change.</param>
    /// <returns>Null if the latest record is invalid, as after a restore without its status. Nothing may start then.</returns>
    /// <exception cref="KubernetesApiException">A conflict shows that another writer was first.</exception>
    public async Task<TrackedOperation?> OpenAsync(
        OperationRequest request,
        RequestOrigin origin,
        string? changeId,
        CancellationToken cancellationToken
    )
    {
        var latest = await ReadLatestAsync(request, cancellationToken);
        while (true)
        {
            // The event of a result precedes those of the next record.
            var record = latest is null ? null : KafkaOperation.Read(latest);
            if (record is not null)
                record = await store.PublishAsync(record, cancellationToken);
            if (RecordPlanning.Open(request, record?.Live ?? latest, origin) is not { } update)
                return record is null ? null : new TrackedOperation(store, record, changeId);

            var operation = new TrackedOperation(store, update.Record, changeId);
            await operation.ApplyAsync(update, cancellationToken);
            if (update.Result is null)
                return operation;
            latest = operation.Record.Live;
        }
    }

    /// <summary>
    /// Creates, updates and finishes the records of one type for a resource. It sends no request if the cached ones are up
    /// to date. A failed write is logged and leaves the request without a record, so that it does not start.
    /// </summary>
    /// <param name="observed">The cached objects, with the views that the type reads.</param>
    /// <returns>The unfinished records afterward, oldest first.</returns>
    public async Task<List<KafkaOperation>> UpdateAsync(
        OperationType type,
        KubeObject resource,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var unfinished = type.UnfinishedOf(resource, observed).ToList();
        try
        {
            var planned = PlanDue(type, resource, observed);
            if (planned.Count > 0 && caches.Find(ResourceType.KafkaOperations) is { IsListed: true })
            {
                var keys = unfinished.Concat(planned.Select(update => update.Record)).Select(record => record.Key);
                unfinished = await RefreshAsync(type, resource, observed, [.. keys], cancellationToken);
            }

            for (var index = 0; index < unfinished.Count; index++)
            {
                var operation = Track(unfinished[index]);
                await operation.ReportProgressAsync(resource, cancellationToken);
                unfinished[index] = operation.Record;
            }
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // Another writer is ahead of the cache, and the loop of the record repeats this update.
        }
        catch (KubernetesApiException failure)
        {
            logger.OperationNotRecorded(failure, resource.Key);
        }

        return unfinished;
    }

    /// <summary>Returns the handle for the transitions of a record, each of which is conditional on that record.</summary>
    public TrackedOperation Track(KafkaOperation record) => new(store, record);

    private List<RecordUpdate> PlanDue(OperationType type, KubeObject live, ObservedState observed) =>
        RecordPlanning.Plan(type, live, observed).FindAll(update => update.IsDueAt(store.Now));

    /// <param name="uncertain">The records for which the cache may be outdated.</param>
    /// <returns>The unfinished records afterward.</returns>
    private async Task<List<KafkaOperation>> RefreshAsync(
        OperationType type,
        KubeObject resource,
        ObservedState observed,
        HashSet<ObjectKey> uncertain,
        CancellationToken cancellationToken
    )
    {
        // The index of all records would otherwise be rebuilt after each write.
        var records = type.FindRequests(resource, observed)
            .Select(request => request.FindRecordObject(observed))
            .OfType<KubeObject>()
            .Concat(OperationIndex.ObjectsOf(resource, observed))
            .DistinctBy(record => record.Key)
            .ToImmutableDictionary(record => record.Key);
        for (var round = 1; round <= MaxRounds; round++)
        {
            foreach (var key in uncertain)
            {
                var record = await kubernetes.GetAsync(key, cancellationToken);
                records = record is null ? records.Remove(key) : records.SetItem(key, record);
            }

            // The resource is read last, so that an operation that has just ended does not seem new.
            if (await kubernetes.GetAsync(resource.Key, cancellationToken) is not { } live || live.Uid != resource.Uid)
                return [];

            // A short operation ends before the status that records the commit of its request.
            if (WriteScope.RunOf(live.Key)?.RecordFor(live) is { } applied)
                observed = observed.WithView(ResourceKinds.ResourceOf(live.Key), applied);
            try
            {
                foreach (var update in PlanDue(type, live, Observe()))
                {
                    uncertain.Add(update.Record.Key);
                    var operation = Track(update.Record);
                    await operation.ApplyAsync(update, cancellationToken);
                    records = records.SetItem(update.Record.Key, operation.Record.Live!);
                }

                if (PlanDue(type, live, Observe()).Count == 0)
                    break;
            }
            catch (KubernetesApiException outdated) when (outdated.IsConflict && round < MaxRounds)
            {
                // The next round reads what the other writer has stored.
            }
        }

        return [.. type.UnfinishedOf(resource, Observe())];

        ObservedState Observe() =>
            observed with
            {
                Objects = observed.Objects.SetItem(ResourceType.KafkaOperations, records),
            };
    }
}
