using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>Keeps the number of views in the status of each ready Banner up to date.</summary>
internal sealed class BannerViewLoop(NoticeBoards boards, StatusWriter status) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("count the views of", BannerKind.Instance.Type) { Interval = TimeSpan.FromSeconds(1) };

    public override bool Selects(KubeObject live, ObservedState observed) => live.IsConditionTrue("Ready");

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var current = ResourceJson.Read<Banner>(item.Live.Json).Status!;
        if (current.Views != boards.Views)
            await status.WriteIfUnchangedAsync(item.Live, current with { Views = boards.Views }, cancellationToken);
        return LoopResult.Done;
    }
}
