using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Creates the records that appear in a grace period, when a user has no change: that of a rotation without a request,
/// and that of a request which waits for the end of the period.
/// </summary>
internal sealed class RotationRecordLoop(OperationRecorder recorder) : ControlLoop
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    public override LoopSettings Settings { get; } =
        new("record the rotation of", ResourceKinds.Users) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && live.At("status", "credentials", "previous") is not null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        await recorder.UpdateAsync(RotationOperation.Instance, item.Live, item.Observed, cancellationToken);
        return LoopResult.After(RetryInterval);
    }
}
