using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Worker.Operations;

/// <summary>
/// Writes records and their audit events. Each write is conditional on the record that was read, so only one result
/// can be stored, and an event is published only from what is stored. Thread-safe.
/// </summary>
internal sealed class OperationStore(IKubernetesApi kubernetes, IEventPublisher publisher, TimeProvider time)
{
    public DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());

    /// <summary>Lists the records that have the UID of a resource.</summary>
    public static async Task<ImmutableDictionary<ObjectKey, KubeObject>> ListAsync(
        IKubernetesApi api,
        KubeObject resource,
        CancellationToken cancellationToken
    )
    {
        var list = await api.ListAsync(
            ResourceType.KafkaOperations,
            OperationIndex.ServerOf(resource).Namespace,
            $"{KafkaOperation.ResourceUidLabel}={resource.Uid}",
            cancellationToken
        );
        return list.Items.ToImmutableDictionary(record => record.Key);
    }

    /// <summary>
    /// Adds the records that <see cref="ListAsync"/> omits although they decide whether a request runs: those that its ID
    /// has from a predecessor of the resource.
    /// </summary>
    public static async Task<ObservedState> AddEarlierAsync(
        IKubernetesApi api,
        IEnumerable<OperationRequest> requests,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        foreach (var request in requests)
        {
            if (request.Server is null || request.Id.Length == 0 || request.FindRecordObject(observed) is not null)
                continue;
            var sequence = 1;
            while (await api.GetAsync(request.RecordKey(sequence++), cancellationToken) is { } record)
                observed = observed.With(record);
        }

        return observed;
    }

    /// <exception cref="KubernetesApiException">A conflict shows that the stored record has changed.</exception>
    public async Task<KafkaOperation> WriteAsync(KafkaOperation record, CancellationToken cancellationToken)
    {
        try
        {
            return await ApplyAsync(record.Live);
        }
        catch (KubernetesApiException outdated)
            when (outdated.IsConflict
                && record is { IsFinished: true, Status.Phase: not OperationPhase.Withdrawn, Live: not null }
            )
        {
            // A cancellation that came too late must not make the worker lose a result that it knows. A withdrawal must
            // yield to it, because the next record of the request would run.
            var live = await kubernetes.GetAsync(record.Key, cancellationToken);
            if (
                live is null
                || live.Uid != record.Live.Uid
                || !IsUnchanged(live, "status")
                || !IsUnchanged(live, "history")
            )
                throw;
            return await ApplyAsync(live);
        }

        bool IsUnchanged(KubeObject current, string part) =>
            (record.Live!.At(part), current.At(part)) is ({ } before, { } after)
                ? JsonElement.DeepEquals(before, after)
                : record.Live.At(part) is null && current.At(part) is null;

        async Task<KafkaOperation> ApplyAsync(KubeObject? expected)
        {
            var desired = Preconditions.Require(record.ToObject(), expected);
            return record with { Live = await kubernetes.ApplyAsync(desired, ObjectWriter.Options, cancellationToken) };
        }
    }

    /// <summary>Publishes the pending event of a record. After a crash, the same event has the same ID.</summary>
    public async Task<KafkaOperation> PublishAsync(KafkaOperation record, CancellationToken cancellationToken)
    {
        if (!record.Status.Unpublished)
            return record;

        await publisher.PublishAsync([record.ToEvent()], cancellationToken);
        return await WriteAsync(record with { Status = record.Status with { Unpublished = false } }, cancellationToken);
    }
}
