using System.ComponentModel;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Runner;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>An operation that exists only in these tests. It flashes a banner once for each approved ID.</summary>
internal sealed class BannerFlash() : OperationType<BannerFlash.Parameters>("banner-flash")
{
    public static BannerFlash Instance { get; } =
        new()
        {
            IsCancelable = true,
            IsRemembered = true,
            MustArrive = true,
        };

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed)
    {
        if (resource.At("spec")?.Text("flash") is not { } id)
            yield break;

        var banner = ResourceJson.Read<Banner>(resource.Json);
        yield return new OperationRequest(this, banner.Key, banner.ClusterKey, banner.Metadata.Name, id)
        {
            Description = $"flash {id}",
            Server = "board",
            Parameters = new Parameters { Text = banner.Spec.Text },
            ApprovalReason = "a flash distracts the readers",
        };
    }

    /// <returns>Null if nothing is left to do.</returns>
    public async Task<StepResult?> AdvanceAsync(
        ChangeRun run,
        OperationRunner operations,
        NoticeBoards boards,
        CancellationToken cancellationToken
    )
    {
        if (FindRequests(run.Desired.Manifest, ObservedState.Unknown).SingleOrDefault() is not { } request)
            return null;

        return (await operations.AdvanceAsync(run, request, FlashAsync, cancellationToken)).Step;

        async Task<StepResult> FlashAsync(TrackedOperation operation)
        {
            if (operation.Record.IsRunning)
            {
                await operation.FinishAsync(OperationPhase.Unconfirmed, "it was interrupted", cancellationToken);
                return new StepResult.Replan();
            }

            await operations.StartAsync(operation, state: null, cancellationToken);
            boards.Flashes.Enqueue($"{operation.Record.Spec.Request}: {ParametersOf(operation.Record).Text}");
            await operation.FinishAsync(OperationPhase.Succeeded, message: null, cancellationToken);
            return new StepResult.Replan();
        }
    }

    internal sealed record Parameters
    {
        [Description("The text to flash.")]
        public string Text { get; init; } = "";
    }
}
