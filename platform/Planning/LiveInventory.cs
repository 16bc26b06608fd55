using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>What a full plan needs to know about all live resources. Neither list is sorted. Immutable.</summary>
/// <param name="NotInRevision">The live resources that the planned revision does not contain.</param>
/// <param name="Blocks">The blocks that the statuses report.</param>
internal sealed record LiveInventory(IReadOnlyList<KubeObject> NotInRevision, IReadOnlyList<ReportedBlock> Blocks)
{
    public static LiveInventory Of(Revision revision, ObservedState observed)
    {
        var all = ResourceKinds.All.SelectMany(kind => observed.OfType(kind.Type).Values).ToList();
        return new LiveInventory(
            [.. ExceptRevision(all, revision)],
            [.. all.Select(ReportedBlock.Of).OfType<ReportedBlock>()]
        );
    }

    public static IEnumerable<KubeObject> ExceptRevision(IEnumerable<KubeObject> resources, Revision revision) =>
        resources.Where(live => !revision.Resources.ContainsKey(ResourceKinds.ResourceOf(live.Key)));
}

/// <summary>Returns the change for one resource of a full plan, or null if the plan is to contain none.</summary>
internal delegate Change? ResourcePlanner(DesiredResource desired);
