using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Migrations.Groups;

/// <summary>
/// Converts each entry of a <see cref="ResetLedger"/> to a record, and then deletes the ledger. A record needs the
/// cluster ID, which a ledger does not have, so a ledger stays until the resource of its cluster reports that ID.
/// </summary>
internal sealed class ResetLedgerLoop(IKubernetesApi kubernetes, WatchCaches caches, OperationRecorder recorder)
    : ControlLoop,
        IRecordMigration
{
    private static readonly TimeSpan ClusterCheckInterval = TimeSpan.FromSeconds(30);
    private static readonly RequestOrigin Origin = RequestOrigin.Automatic("the migration of a reset ledger");

    public override LoopSettings Settings { get; } = new("migrate", ResourceType.ConfigMaps) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) => ResetLedger.IsLedger(live);

    public override ResourceKey? OwnerOf(KubeObject live) => ResetLedger.Read(live)?.Cluster;

    /// <remarks>A ledger of another cluster counts too, because that cluster may have been renamed.</remarks>
    public string? FindDoubt(OperationRequest request)
    {
        if (request.Type != GroupResets.Instance)
            return null;

        var doubts =
            from live in caches.Find(ResourceType.ConfigMaps)?.Snapshot.Values ?? []
            where live.Key.Namespace == request.Parent.Namespace && ResetLedger.IsLedger(live)
            where ResetLedger.GroupOf(live) == request.Target
            let ledger = ResetLedger.Read(live)
            where ledger is null || ledger.Entries.Any(entry => entry.Id == request.Id)
            select ledger is null
                ? $"{live.Key} has earlier resets of the group, and cannot be parsed"
                : $"{live.Key} has it for {ledger.Cluster}";
        return doubts.Min(StringComparer.Ordinal);
    }

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var ledger = ResetLedger.Read(item.Live)!;
        if (GroupResets.FindClusterId(ledger.Cluster, item.Observed) is not { } clusterId)
            return LoopResult.After(ClusterCheckInterval);

        foreach (var entry in ledger.Entries)
        {
            var result = entry.ToStatus();
            var request = RequestOf(ledger, entry.Id, clusterId, item.Observed) with { KnownResult = result };
            if (await recorder.OpenAsync(request, Origin, changeId: null, cancellationToken) is not { } operation)
                return LoopResult.Retry;

            // A change has requested the reset again before the migration.
            if (operation.Record.IsWaiting)
            {
                var concluded = operation.Record with { Status = result with { Attempt = operation.Status.Attempt } };
                await recorder.Track(concluded).SaveAsync(concluded.Status, cancellationToken);
            }
        }

        // A deletion has no precondition on the version, and the cache may lack the last entry of a previous worker.
        var live = await kubernetes.GetAsync(item.Live.Key, cancellationToken);
        if (live is not null && live.ResourceVersion == item.Live.ResourceVersion)
            await kubernetes.DeleteAsync(live.Key, live.Uid, cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>A ledger has no resource and no parameters, so only a live request provides them.</summary>
    private static OperationRequest RequestOf(
        ResetLedger ledger,
        string id,
        string clusterId,
        ObservedState observed
    ) =>
        observed
            .OfType(GroupKind.Instance.Type)
            .Values.SelectMany(live => GroupResets.Instance.FindRequests(live, observed))
            .FirstOrDefault(found => found.Id == id && found.Target == ledger.Group && found.Parent == ledger.Cluster)
        ?? new OperationRequest(GroupResets.Instance, ledger.Cluster, ledger.Cluster, ledger.Group, id)
        {
            Description = $"reset the offsets of group {ledger.Group} ({id})",
            Server = clusterId,
        };
}
