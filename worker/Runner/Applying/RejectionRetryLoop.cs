namespace GitOpsKafka.Worker.Runner.Applying;

/// <summary>
/// Marks the resources that an external server rejected as RetryPending when their
/// <see cref="RejectionBackoff"/> ends. The reconciler then requests their changes again.
/// </summary>
internal sealed class RejectionRetryLoop(StatusWriter status, IEnumerable<IKindController> controllers) : ControlLoop
{
    private readonly Dictionary<string, ServerObjectController> _controllers = controllers
        .OfType<ServerObjectController>()
        .ToDictionary(controller => controller.Kind);

    public override LoopSettings Settings =>
        field ??= new("update the status of", [.. _controllers.Keys.Select(kind => ResourceKinds.Get(kind).Type)])
        {
            Interval = TimeSpan.FromSeconds(5),
            IsSequential = true,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.IsConditionTrue("Stalled") && ServerPolicy.ForKindOf(ResourceKinds.ParentOf(live)).BacksOffRejections;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var live = item.Live;
        if (
            item.Observed.Find(ResourceKinds.ParentOf(live)!) is { } server
            && RejectionBackoff.DueRetry(live, server, status.Now) is { } health
        )
            await status.WriteIfUnchangedAsync(
                live,
                _controllers[live.Key.Type.Kind].StatusOf(live, health, status.Now),
                cancellationToken
            );
        return LoopResult.Done;
    }
}
