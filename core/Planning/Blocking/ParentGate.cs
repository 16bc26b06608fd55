namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// Blocks the changes of dependents until a change of their parent is applied, if the parent's kind requires that. The
/// changes of a plan have no order, so a worker could otherwise act on what the parent allowed before.
/// </summary>
internal sealed class ParentGate(IEnumerable<Change> changes, ObservedState observed)
{
    public const string Code = OrderingBlocks.ParentChangePending;

    private readonly HashSet<ResourceKey> _changingParents =
    [
        .. changes
            .Where(change => ResourceKinds.Get(change.Key.Kind).MustPrecedeDependents(change, observed))
            .Select(change => change.Key),
    ];

    public Change Apply(Change change)
    {
        if (_changingParents.Count == 0 || change.Blocked is not null)
            return change;

        var parent = change.Parent;
        if (parent is null || !_changingParents.Contains(parent))
            return change;

        var explanation = $"the commit changes what {parent} allows; this change follows when that change is applied";
        return change with { Blocked = new BlockReason(Code, explanation) };
    }
}
