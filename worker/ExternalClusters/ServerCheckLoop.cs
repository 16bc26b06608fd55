using GitOpsKafka.Worker.Clusters.Health;

namespace GitOpsKafka.Worker.ExternalClusters;

/// <summary>Checks each server at the interval of the health checks, and after its spec has changed.</summary>
internal abstract class ServerCheckLoop(IOptions<HealthOptions> options, params ImmutableArray<ResourceType> types)
    : ControlLoop
{
    public override LoopSettings Settings { get; } = new("check", types) { Interval = options.Value.Interval };

    public static bool CanCheck(KubeObject live) =>
        !live.IsTerminating
        && ResourceJson.TryRead(ResourceKinds.Get(live.Key.Type.Kind), live.Json, out _) is not null;

    public override bool Selects(KubeObject live, ObservedState observed) => CanCheck(live);

    /// <summary>The resource version also changes if a write of the status lost against another write.</summary>
    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        previous is null || (!live.IsStatusCurrent && previous.ResourceVersion != live.ResourceVersion);

    public sealed override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        await CheckAsync(item, cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>Connects to the server, and writes its status.</summary>
    protected abstract Task CheckAsync(WorkItem item, CancellationToken cancellationToken);
}
