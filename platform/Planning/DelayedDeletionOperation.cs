using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// A deletion that has a deadline. The deadline stays on the resource, where the planner reads it and a user can change
/// it. A <see cref="CauseData"/> in the views of the resource names the commit that has removed it.
/// </summary>
public sealed class DelayedDeletionOperation : OperationType
{
    /// <summary>The value of <see cref="MetadataKeys.DeleteAt"/> after a cancellation.</summary>
    public const string Never = "never";

    private DelayedDeletionOperation()
        : base("delayed-deletion") => IsCancelable = true;

    public static DelayedDeletionOperation Instance { get; } = new();

    /// <summary>The state from the moment when only the deletion of the resource itself remains.</summary>
    public static object LastStep { get; } = new Stage(IsLastStep: true);

    /// <summary>Returns whether an event records the cancellation of such an operation.</summary>
    public static bool IsCanceledBy(PlatformEvent data) =>
        data is PlatformEvent.OperationDecided { Decision: nameof(OperationPhase.Canceled) } decided
        && decided.Operation.Contains($"/{Instance.Name}-", StringComparison.Ordinal);

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        if (!DeletionDelays.HasStarted(live) || DeletionDelays.DeadlineOf(live) is null)
            yield break;
        var kind = ResourceKinds.Get(live.Key.Type.Kind);
        var name = Declarations.NameOf(LiveRelatedResources.Read(live)) ?? live.Key.Name;
        yield return new DueOperation(name, $"delete {kind.Deletion.Destroys!.Noun} {name} after its delay")
        {
            // A deletion with kubectl overtakes the delay.
            HasStarted = live.IsTerminating,
        };
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var cause =
            record.IsCancelRequested ? $"{record.AuthorOf(KafkaOperation.CancelAnnotation)} canceled it"
            : live.Annotation(MetadataKeys.DeleteAt) is null ? $"{record.Resource} is no longer pruned"
            : $"the annotation {MetadataKeys.DeleteAt} has no valid deadline";
        if (record.IsRunning)
            return new(OperationPhase.Unconfirmed, $"{cause}, but the server may have received the deletion");
        return new(record.IsCancelRequested ? OperationPhase.Canceled : OperationPhase.Withdrawn, cause);
    }

    public override OperationResult ConcludeWithoutResource(KafkaOperation record) =>
        record.Status.ReadState<Stage>() is { IsLastStep: true }
            ? OperationResult.Succeeded
            : base.ConcludeWithoutResource(record);

    internal override string? FindCommit(DueOperation operation, KubeObject live, ObservedState observed) =>
        observed.ViewsOf<CauseData>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key))
            is { IsCausedByCommit: true } cause
            ? cause.Commit.Sha
            : null;

    private sealed record Stage(bool IsLastStep);
}
