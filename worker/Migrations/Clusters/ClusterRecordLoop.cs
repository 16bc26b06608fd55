using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Worker.Clusters;

namespace GitOpsKafka.Worker.Migrations.Clusters;

/// <summary>
/// Moves the <see cref="MetadataKeys.FormerClusterRecords"/> to the status. A change may have written a record first,
/// so each annotation is merged into that record.
/// </summary>
internal sealed class ClusterRecordLoop(StatusWriter status, IKubernetesApi kubernetes) : ControlLoop
{
    private const int MaxBrokers = 1000;

    public override LoopSettings Settings { get; } =
        new(
            "migrate",
            [.. from kind in ResourceKinds.All where kind.StatusRecords.Contains(ManagedQuotas.Field) select kind.Type]
        )
        {
            IsSequential = true,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && MetadataKeys.FormerClusterRecords.Any(name => live.Annotation(name) is not null);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        await MoveAsync(item.Live, ManagedQuotas.Field, MergeQuotas, cancellationToken);
        await MoveAsync(item.Live, ScalingRecord.Field, MergeScaling, cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>Adds the entities that the live record lacks. An entry without a state counts as unconfirmed.</summary>
    public static List<ManagedQuota> MergeQuotas(KubeObject live)
    {
        var former = AnnotationJson.TryRead<ManagedQuota[]>(live.Annotation(MetadataKeys.Prefix + ManagedQuotas.Field));
        return ManagedQuotas.ToRecord(ManagedQuotas.StatesOf(former ?? []).SetItems(ManagedQuotas.Of(live)));
    }

    /// <summary>Adds a value such as <c>3-5</c> or <c>kept=0,2;all=0,1,2,100</c> to the live record.</summary>
    public static ScalingRecord? MergeScaling(KubeObject live)
    {
        ScalingRecord? former = live.Annotation(MetadataKeys.Prefix + ScalingRecord.Field)?.Split('-', '=', ';') switch
        {
            ["kept", var kept, "all", var all] => new() { Kept = NumberList.Parse(kept), All = NumberList.Parse(all) },
            [var min, var max] when IdsBelow(min) is { } kept && IdsBelow(max) is { } all => new()
            {
                Kept = kept,
                All = all,
            },
            _ => null,
        };
        var current = ScalingRecord.Of(live);
        return former?.Merge(current) ?? current;
    }

    private static List<int>? IdsBelow(string count) =>
        NumberList.ParseOne(count) is { } limit ? [.. Enumerable.Range(0, Math.Min(limit, MaxBrokers))] : null;

    private async Task MoveAsync(
        KubeObject live,
        string field,
        Func<KubeObject, object?> merge,
        CancellationToken cancellationToken
    )
    {
        if (live.Annotation(MetadataKeys.Prefix + field) is null)
            return;
        if (ResourceKinds.Get(live.Key.Type.Kind).StatusRecords.Contains(field))
            await status.WriteRecordAsync(live, field, merge, cancellationToken);
        await kubernetes.AnnotateAsync(live, MetadataKeys.Prefix + field, value: null, cancellationToken);
    }
}
