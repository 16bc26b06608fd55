namespace GitOpsKafka.Core.Operations;

/// <summary>Compares requests with their records. No other code creates the record of a request. Pure.</summary>
public static class RecordPlanning
{
    /// <summary>
    /// Returns the next write that gives a request its record. The name of a new record follows from the latest one, so
    /// two workers cannot both create it.
    /// </summary>
    /// <param name="latest">The object of the latest record of the request; null if it has none.</param>
    /// <returns>Null if the latest record continues the request, concludes it, or is invalid and may have concluded it.</returns>
    public static RecordUpdate? Open(OperationRequest request, KubeObject? latest, RequestOrigin origin)
    {
        var previous = latest is null ? null : KafkaOperation.Read(latest);
        if (previous is { IsFinished: false })
            return FindEnd(previous, request) is { } result ? RecordUpdate.Finish(previous, result) : null;
        if (request.IsConcludedBy(previous) || (latest is not null && previous is null && request.Id.Length > 0))
            return null;

        // Neither an edit nor a revert ends a doubt about the history of an ID.
        var earlier = request.Id.Length > 0 ? previous?.Status : null;
        var status = request.KnownResult
            ?? new KafkaOperationStatus
            {
                Interrupted = earlier?.Interrupted,
                ApprovalReason = earlier?.ApprovalReason ?? request.ApprovalReason,
            };
        status = status with { Attempt = (earlier?.Attempt ?? 0) + 1 };
        var record = new KafkaOperation
        {
            Spec = request.ToSpec(origin),
            Status = status,
            Sequence = latest is null ? 1 : OperationKey.SequenceOf(latest.Key) + 1,
            ResourceUid = request.ResourceUid,
        };
        return new RecordUpdate(record, record.IsFinished ? status : WithProgress(status, request));
    }

    /// <summary>Returns the write that brings an unfinished record up to date with its resource, or null.</summary>
    /// <param name="live">Null if the resource does not exist.</param>
    public static RecordUpdate? Review(KafkaOperation record, KubeObject? live, ObservedState observed)
    {
        // A later release may have added the type.
        if (OperationType.Of(record) is not { OutlivesResource: false } type)
            return null;
        if (live is null || (record.ResourceUid ?? live.Uid) != live.Uid)
            return Finish(type.ConcludeWithoutResource(record));
        if (type.FindRequests(live, observed).FirstOrDefault(request => request.Identifies(record)) is not { } own)
            return Finish(type.Conclude(record, live, observed));
        // A change compares such a record with the manifest. The live resource can differ from it, for example in how it
        // writes a number, and would then end each record that the change creates.
        if (!type.MustArrive && FindEnd(record, own) is { } end)
            return Finish(end);

        var status = WithProgress(record.Status, own);
        // The writer that has created a record may not have known its commit.
        if (record is { Spec.Cause: "commit", Commit: null })
            status = status with { Commit = type.FindCommit(live, observed) };
        return status == record.Status ? null : new RecordUpdate(record, status);

        RecordUpdate? Finish(OperationResult? result) => result is null ? null : RecordUpdate.Finish(record, result);
    }

    /// <summary>
    /// Returns the next writes for the records of one type and one resource, with the results first. An edited request
    /// gets its new record in the plan that follows these writes.
    /// </summary>
    public static List<RecordUpdate> Plan(OperationType type, KubeObject live, ObservedState observed)
    {
        var reviewed = type.UnfinishedOf(live, observed)
            .Select(record => Review(record, live, observed))
            .OfType<RecordUpdate>();
        var opened = type.FindRequests(live, observed)
            .Where(request => request.Server is not null)
            .Select(request =>
                Open(request, request.FindRecordObject(observed), RequestOrigin.Of(request, live, observed))
            )
            .OfType<RecordUpdate>();
        return [.. reviewed.Concat(opened).DistinctBy(update => update.Record.Key)];
    }

    /// <summary>Returns the result of an unfinished record that cannot continue the request with its ID, or null.</summary>
    private static OperationResult? FindEnd(KafkaOperation record, OperationRequest request)
    {
        if (record.ResourceUid is { } uid && uid != request.ResourceUid)
            return request.Type.ConcludeWithoutResource(record);
        // A running operation completes with the parameters that it has started with.
        if (!record.IsWaiting || !request.DiffersFrom(record))
            return null;
        return record.IsCancelRequested
            ? OperationResult.Stopped(record, "its request was edited")
            : OperationResult.Replaced;
    }

    private static KafkaOperationStatus WithProgress(KafkaOperationStatus status, OperationRequest request)
    {
        if (request.HasStarted)
            status = status with { Phase = OperationPhase.Running };
        return request.State is null ? status : status.WithState(request.State);
    }
}
