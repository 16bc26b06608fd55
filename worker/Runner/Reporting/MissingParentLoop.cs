namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Reports in the status of a resource that its parent does not exist or is being deleted. No change reports that,
/// because the resource itself has not changed.
/// </summary>
internal sealed class MissingParentLoop(KindControllers controllers, StatusWriter status) : ControlLoop
{
    private readonly Dictionary<ResourceType, DependentController> _controllers = controllers
        .All.OfType<DependentController>()
        .ToDictionary(controller => ResourceKinds.Get(controller.Kind).Type);

    public override LoopSettings Settings =>
        field ??= new("update the status of", [.. _controllers.Keys])
        {
            RunsOnEveryWorker = true,
            ParentTrigger = ParentTrigger.Deletion,
            Debounce = StatusLoop.DebounceDelay,
            IsSequential = true,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        MissingParent.HealthOf(live, observed) is not null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        // The parent may have been created since, and a change may have reported the resource as ready.
        if (_controllers[item.Live.Key.Type].StatusWithoutParent(item.Live, item.Observed, status.Now) is { } desired)
            await status.WriteIfUnchangedAsync(item.Live, desired, cancellationToken);
        return LoopResult.Done;
    }
}
