using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Groups;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Migrations.Groups;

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
            var request = RequestOf(ledger, entry.Id, clusterId, item.Observed);
            if (!await TryStoreAsync(request, entry.ToStatus(), cancellationToken))
                return LoopResult.Retry;
        }

        // A deletion has no precondition on the version, and the cache may lack the last entry of a previous worker.
        var live = await kubernetes.GetAsync(item.Live.Key, cancellationToken);
        if (live is not null && live.ResourceVersion == item.Live.ResourceVersion)
            await kubernetes.DeleteAsync(live.Key, live.Uid, cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>Stores the result in the waiting record of the request or in a new one, unless it has started.</summary>
    /// <returns>False if an invalid object has the name of the latest record.</returns>
    private async Task<bool> TryStoreAsync(
        OperationRequest request,
        KafkaOperationStatus result,
        CancellationToken cancellationToken
    )
    {
        var record = new KafkaOperation { Spec = request.ToSpec(Origin), Status = result };
        if (await recorder.ReadLatestAsync(request, cancellationToken) is { } live)
        {
            if (KafkaOperation.Read(live) is not { } latest)
                return false;
            if (latest.IsRunning || latest.IsFinal)
                return true;
            record = latest.IsWaiting
                ? latest with
                {
                    Status = result with { Attempt = latest.Status.Attempt },
                }
                : record with
                {
                    Status = result with { Attempt = latest.Status.Attempt + 1 },
                    Sequence = latest.Sequence + 1,
                };
        }

        await recorder.Track(record).SaveAsync(record.Status, cancellationToken);
        return true;
    }

    /// <summary>A ledger has no resource and no parameters, so only a live request provides them.</summary>
    private static OperationRequest RequestOf(ResetLedger ledger, string id, string clusterId, ObservedState observed)
    {
        var group = observed
            .OfType(GroupKind.Instance.Type)
            .Values.Select(live => ResourceJson.TryRead<KafkaGroup>(live.Json))
            .OfType<KafkaGroup>()
            .FirstOrDefault(found =>
                found.Spec.OffsetReset?.Id == id && found.GroupId == ledger.Group && found.ClusterKey == ledger.Cluster
            );
        if (group is not null)
            return GroupResets.RequestOf(group, clusterId);

        return new OperationRequest(GroupResets.Instance, ledger.Cluster, ledger.Cluster, ledger.Group, id)
        {
            Description = $"reset the offsets of group {ledger.Group} ({id})",
            Server = clusterId,
        };
    }
}
