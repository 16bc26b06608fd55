using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// A deletion that has a deadline. Its input is the annotation <see cref="MetadataKeys.DeleteAt"/>, so a postponement is
/// an edit. A <see cref="CauseData"/> in the views of the resource names the commit that has removed it.
/// </summary>
public sealed class DelayedDeletionOperation : OperationType<DelayedDeletionParameters>
{
    private static readonly KafkaOperationStatus Canceled = new()
    {
        Phase = OperationPhase.Canceled,
        Message = "an earlier record of this deletion was canceled",
        Unpublished = true,
    };

    private DelayedDeletionOperation()
        : base("delayed-deletion") => IsCancelable = true;

    public static DelayedDeletionOperation Instance { get; } = new();

    /// <summary>The state from the moment when only the deletion of the resource itself remains.</summary>
    public static object LastStep { get; } = new Stage(IsLastStep: true);

    /// <summary>Returns whether an event records the cancellation of such an operation.</summary>
    public static bool IsCanceledBy(PlatformEvent data) =>
        data is PlatformEvent.OperationDecided { Decision: nameof(OperationPhase.Canceled) } decided
        && decided.Operation.Contains($"/{Instance.Name}-", StringComparison.Ordinal);

    /// <summary>
    /// Returns the request of a resource whose delay has started. It has no parameters while the deadline is invalid.
    /// Its key has no UID, so that a restored resource finds its restored record.
    /// </summary>
    public OperationRequest RequestOf(KubeObject live)
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        var server = OperationIndex.ServerOf(live);
        var name = Declarations.NameOf(LiveRelatedResources.Read(live)) ?? live.Key.Name;
        // One commit can remove two resources of the same object.
        var start = StartOf(live).UtcDateTime.ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);
        var id = $"{start}-{Planner.Hash([$"{key}"])[..8]}";
        return new OperationRequest(this, key, server, name, id)
        {
            Description = $"delete {ResourceKinds.Get(key.Kind).Deletion.Destroys!.Noun} {name} after its delay",
            Server = $"{server}",
            ResourceUid = live.Uid,
            Parameters = DeletionDelays.DeadlineOf(live) is { } deadline
                ? new DelayedDeletionParameters { Deadline = deadline.ToUniversalTime() }
                : null,
            // A deletion with kubectl overtakes the delay.
            HasStarted = live.IsTerminating,
        };
    }

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed)
    {
        if (!DeletionDelays.HasStarted(resource) || DeletionDelays.DeadlineOf(resource) is null)
            return [];
        var request = RequestOf(resource) with { KnownResult = IsCanceled(resource, observed) ? Canceled : null };
        // The gate sends no further write for a running record that is canceled, so that record needs a result.
        var isStopped = request.FindRecord(observed) is { IsRunning: true, IsCancelRequested: true };
        return isStopped && !resource.IsTerminating ? [] : [request];
    }

    /// <summary>Returns an invalid record of the resource, or null.</summary>
    public ObjectKey? FindInvalidRecord(KubeObject live, ObservedState observed) =>
        ObjectsOf(live, observed).Where(record => KafkaOperation.Read(record) is null).Min(record => record.Key);

    /// <summary>
    /// Returns whether the newest record of the resource cancels its present removal. A resource that is restored without
    /// its status gets another start, so a record with another UID counts however old it is.
    /// </summary>
    public bool IsCanceled(KubeObject live, ObservedState observed)
    {
        var newest = ObjectsOf(live, observed)
            .Select(KafkaOperation.Read)
            .OfType<KafkaOperation>()
            .MaxBy(record => (record.Status.Since, record.Sequence));
        if (newest is not ({ Status.Phase: OperationPhase.Canceled } or { IsCancelRequested: true }))
            return false;
        if (newest.ResourceUid == live.Uid)
            return newest.Status.Since >= StartOf(live);
        // The approval that resumes a deletion starts a delay without a length.
        return newest.Status.Phase != OperationPhase.Succeeded && DeletionDelays.DeadlineOf(live) > StartOf(live);
    }

    /// <summary>Returns the newest record of the resource that has changed since the start of its delay, or null.</summary>
    private KafkaOperation? FindLastRecord(KubeObject live, ObservedState observed) =>
        RecordsOf(live, observed).LastOrDefault(record => record.Status.Since >= StartOf(live));

    /// <summary>Returns since when the deadline has needed a new record, or null if the last one is unfinished.</summary>
    public DateTimeOffset? FindUnrecordedSince(KubeObject live, ObservedState observed)
    {
        var last = FindLastRecord(live, observed);
        if (last is { IsFinished: false })
            return null;
        var edited = FieldOwners.LastWriteTime(live, $"metadata.annotations[{MetadataKeys.DeleteAt}]");
        return new[] { StartOf(live), last?.Status.Since, edited }.Max();
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (!DeletionDelays.HasStarted(live))
            return OperationResult.Stopped(record, $"the pruning of {record.Resource} ended");
        if (DeletionDelays.DeadlineOf(live) is null)
            return OperationResult.Stopped(record, $"the annotation {MetadataKeys.DeleteAt} lost its valid deadline");
        return OperationResult.Stopped(
            record,
            record.IsCancelRequested ? "the worker stopped it" : "another record took over the deletion"
        );
    }

    public override OperationResult? ConcludeWithoutResource(KafkaOperation record) =>
        record.Status.ReadState<Stage>() is { IsLastStep: true }
            ? OperationResult.Succeeded
            : base.ConcludeWithoutResource(record);

    /// <summary>Around a postponement, the message of the resource has the deadline of another record.</summary>
    public override (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live)
    {
        if (ReportedBlock.Of(live)?.Reason.Code != DeletionDelays.Reason || record.Spec.Parameters is null)
            return base.ProgressOf(record, live);
        var noun = ResourceKinds.Get(record.Resource.Kind).Deletion.Destroys!.Noun;
        var deadline = DeletionDelays.Format(ParametersOf(record).Deadline);
        return (DeletionDelays.Reason, $"the {noun} will be deleted at {deadline}");
    }

    /// <summary>The record of a postponement inherits the commit, which only the event of the block has.</summary>
    internal override string? FindCommit(KubeObject live, ObservedState observed) =>
        observed.ViewsOf<CauseData>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key))
            is { IsCausedByCommit: true } cause
            ? cause.Commit.Sha
            : FindLastRecord(live, observed)?.Commit;

    /// <summary>A restore changes the UID, so any UID counts.</summary>
    private IEnumerable<KubeObject> ObjectsOf(KubeObject live, ObservedState observed) =>
        OperationIndex
            .ObjectsOf(live, observed)
            .Where(record => record.Key.Namespace == OperationIndex.ServerOf(live).Namespace)
            .Where(record => record.At("spec")?.Text("type") == Name);

    private static DateTimeOffset StartOf(KubeObject live) => Removals.Of(live)?.Since ?? default;

    private sealed record Stage(bool IsLastStep);
}
