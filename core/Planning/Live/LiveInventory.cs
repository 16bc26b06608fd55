namespace GitOpsKafka.Core.Planning.Live;

/// <summary>What a full plan needs to know about all live resources. Neither list is sorted. Immutable.</summary>
/// <param name="NotInRevision">
/// The live resources that the planned revision does not contain. It may omit those that another source contains and
/// that are not being deleted.
/// </param>
/// <param name="Blocks">The blocks that the statuses report or record.</param>
internal sealed record LiveInventory(IReadOnlyList<KubeObject> NotInRevision, IReadOnlyList<ReportedBlock> Blocks)
{
    /// <summary>The resources of the revision that may need a change, sorted by key; null for all.</summary>
    public IEnumerable<DesiredResource>? Unsettled { get; init; }

    public static LiveInventory Of(Revision revision, ObservedState observed)
    {
        var all = ResourceKinds.All.SelectMany(kind => observed.OfType(kind.Type).Values).ToList();
        return new LiveInventory(
            [.. all.Where(live => !revision.Resources.ContainsKey(ResourceKinds.ResourceOf(live.Key)))],
            [.. all.Select(Removals.BlockOf).OfType<ReportedBlock>()]
        );
    }
}

/// <summary>Returns the change for one resource of a full plan, or null if the plan is to contain none.</summary>
internal delegate Change? ResourcePlanner(DesiredResource desired);
