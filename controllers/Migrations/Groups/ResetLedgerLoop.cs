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
internal sealed class ResetLedgerLoop(IKubernetesApi kubernetes, WatchCaches caches, OperationStore store)
    : ControlLoop,
        IRecordMigration
{
    private static readonly TimeSpan ClusterCheckInterval = TimeSpan.FromSeconds(30);

    public override LoopSettings Settings { get; } = new("migrate", ResourceType.ConfigMaps) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) => ResetLedger.IsLedger(live);

    public override ResourceKey? OwnerOf(KubeObject live) => ResetLedger.Read(live)?.Cluster;

    /// <remarks>A ledger of another cluster counts too, because that cluster may have been renamed.</remarks>
    public string? FindDoubt(OperationRequest request)
    {
        if (request.Key.Type != GroupResets.Type)
            return null;

        var doubts =
            from live in caches.Find(ResourceType.ConfigMaps)?.Snapshot.Values ?? []
            where live.Key.Namespace == request.Parent.Namespace && ResetLedger.IsLedger(live)
            where ResetLedger.GroupOf(live) == request.Key.Target
            let ledger = ResetLedger.Read(live)
            where ledger is null || ledger.Entries.Any(entry => entry.Id == request.Key.Request)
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
            var record = new KafkaOperation
            {
                Spec = SpecOf(ledger, entry.Id, clusterId, item.Observed),
                Status = entry.ToStatus(),
            };
            if (!await TryStoreAsync(record, cancellationToken))
                return LoopResult.Retry;
        }

        // A deletion has no precondition on the version, and the cache may lack the last entry of a previous worker.
        var live = await kubernetes.GetAsync(item.Live.Key, cancellationToken);
        if (live is not null && live.ResourceVersion == item.Live.ResourceVersion)
            await kubernetes.DeleteAsync(live.Key, live.Uid, cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>Stores the record, or its result in a record that could otherwise start the reset again.</summary>
    /// <returns>False if an invalid object has the name of the record.</returns>
    private async Task<bool> TryStoreAsync(KafkaOperation record, CancellationToken cancellationToken)
    {
        if (await kubernetes.GetAsync(record.Key, cancellationToken) is { } live)
        {
            if (KafkaOperation.Read(live) is not { } stored)
                return false;
            if (stored.IsRunning || stored.IsFinal)
                return true;
            var status = record.Status with { Attempt = stored.Status.Attempt, Revision = stored.Status.Revision };
            record = stored with { Status = status };
        }

        await new TrackedOperation(store, record).SaveAsync(record.Status, cancellationToken);
        return true;
    }

    /// <summary>A ledger has no resource and no target, so only a live request provides them.</summary>
    private static KafkaOperationSpec SpecOf(ResetLedger ledger, string id, string clusterId, ObservedState observed)
    {
        var group = observed
            .OfType(GroupKind.Instance.Type)
            .Values.Select(live => ResourceJson.TryRead<KafkaGroup>(live.Json))
            .OfType<KafkaGroup>()
            .FirstOrDefault(found =>
                found.Spec.OffsetReset?.Id == id && found.GroupId == ledger.Group && found.ClusterKey == ledger.Cluster
            );
        var request = group is null ? null : GroupResets.RequestOf(group, clusterId);
        return new KafkaOperationSpec
        {
            Type = GroupResets.Type,
            Server = clusterId,
            Target = ledger.Group,
            Request = id,
            Description = request?.Description ?? $"reset the offsets of group {ledger.Group} ({id})",
            Hash = request?.Hash ?? "",
            Resource = $"{group?.Key ?? ledger.Cluster}",
            Parent = $"{ledger.Cluster}",
            Cause = "automatic",
            RequestedBy = "the migration of a reset ledger",
            Remembered = true,
        };
    }
}
