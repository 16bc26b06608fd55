using System.Net;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Migrations;

/// <summary>
/// Adds the <see cref="Acceptance"/> to each status that an earlier release wrote. The annotations of such a resource
/// would otherwise be trusted until its next change.
/// </summary>
internal sealed class AcceptanceLoop(StatusWriter status) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("update the status of", [.. ResourceKinds.All.Where(AcceptanceGuard.AppliesTo).Select(kind => kind.Type)])
        {
            IsSequential = true,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && Acceptance.IsMissingFrom(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        try
        {
            await status.WriteAcceptanceOrConflictAsync(item.Live, cancellationToken);
            return LoopResult.Done;
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict || outdated.Status == HttpStatusCode.NotFound)
        {
            return LoopResult.Retry;
        }
    }
}
