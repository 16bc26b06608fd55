using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Sets <c>status.onlyObserved</c> of the topics and connectors of a server in the mode Observe, if their status
/// lacks it after a switch to that mode. No change does that, because those resources have not changed.
/// </summary>
internal sealed class ObserveModeLoop(StatusWriter status) : ControlLoop
{
    private const string Field = "onlyObserved";

    private static IEnumerable<KindDefinition> Kinds =>
        ResourceKinds.All.Where(kind =>
            kind.Deletion.Destroys == DestructibleType.Topic || kind.Deletion.Destroys == DestructibleType.Connector
        );

    public override LoopSettings Settings { get; } =
        new("update the status of", [.. Kinds.Select(kind => kind.Type)])
        {
            ParentTrigger = ParentTrigger.AnyChange,
            IsSequential = true,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating
        && ResourceKinds.ParentOf(live) is { } server
        && ServerPolicy.Of(server, observed).IsReadOnly
        && live.Status.Field(Field) is not { ValueKind: JsonValueKind.True }
        && live.Status.Field("observedGeneration")?.GetInt64() > 0;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var next = item.Live.ToNode()["status"]!;
        next[Field] = true;
        // The other conditions have their own writers.
        next["conditions"]
            ?.AsArray()
            .RemoveAll(condition =>
                condition!["type"]!.GetValue<string>()
                    is not ("Ready" or "Reconciling" or "Stalled" or FailedAttempt.ConditionType)
            );
        return await status.WriteIfUnchangedAsync(item.Live, next, cancellationToken)
            ? LoopResult.Done
            : LoopResult.Retry;
    }
}
