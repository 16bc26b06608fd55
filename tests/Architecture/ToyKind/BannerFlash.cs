using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>An operation that exists only in these tests. It flashes a banner once for each approved ID.</summary>
internal sealed class BannerFlash() : OperationType("banner-flash")
{
    public static BannerFlash Instance { get; } = new() { IsCancelable = true };

    public override bool IsRequested(KafkaOperation record, KubeObject live) =>
        live.At("spec")?.Text("flash") == record.Spec.Request;

    /// <returns>Null if nothing is left to do.</returns>
    public async Task<StepResult?> AdvanceAsync(
        ChangeRun run,
        OperationTracker operations,
        NoticeBoards boards,
        CancellationToken cancellationToken
    )
    {
        var banner = (Banner)run.Desired.Value;
        if (banner.Spec.Flash is not { } id)
            return null;

        var key = new OperationKey(Name, "board", banner.Metadata.Name, id);
        var request = new OperationRequest(key, banner.ClusterKey, $"flash {id}")
        {
            IsRemembered = true,
            ApprovalReason = "a flash distracts the readers",
        };
        return (await operations.AdvanceAsync(run, request, FlashAsync, cancellationToken)).Step;

        async Task<StepResult> FlashAsync(TrackedOperation operation)
        {
            if (operation.Record.IsRunning)
            {
                await operation.FinishAsync(OperationPhase.Unconfirmed, "it was interrupted", cancellationToken);
                return new StepResult.Replan();
            }

            await operations.StartAsync(operation, state: null, cancellationToken);
            boards.Flashes.Enqueue(id);
            await operation.FinishAsync(OperationPhase.Succeeded, message: null, cancellationToken);
            return new StepResult.Replan();
        }
    }
}
