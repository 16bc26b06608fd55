using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Worker.Migrations;

/// <summary>
/// Adds the <see cref="Acceptance"/> to each status that a release before 0.2.0 wrote. Such a release recorded the
/// accepted version only in annotations. The same write stores the result of <see cref="OriginAnnotations"/>.
/// </summary>
internal sealed class AcceptanceLoop(StatusWriter status) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("update the status of", [.. ResourceKinds.All.Select(kind => kind.Type)]) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && (IsMissingFrom(live) || OriginAnnotations.Convert(live) is not null);

    /// <summary>
    /// Returns the record that this migration stores, or null if the resource needs none. Any other write of the status
    /// can come first, so it must include that record too.
    /// </summary>
    public static Acceptance? Convert(KubeObject live) =>
        IsMissingFrom(live) && live.Annotation(MetadataKeys.DesiredHash) is { } hash
            ? Acceptance.None.After(hash, live.Annotation(MetadataKeys.AppliedSpec), live)
            : null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        await status.WriteAcceptanceAsync(item.Live, cancellationToken);
        return LoopResult.Done;
    }

    private static bool IsMissingFrom(KubeObject live) =>
        AcceptanceGuard.AppliesTo(ResourceKinds.Get(live.Key.Type.Kind))
        && live.ObservedGeneration > 0
        && live.Status.Text(Acceptance.StatusField) is null;
}
