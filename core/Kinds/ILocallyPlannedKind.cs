using GitOpsKafka.Core.Planning.Incremental;

namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The definition of a kind whose plan reads only the <see cref="ResourceDifference"/> and the result of
/// <see cref="SelectView"/>. <see cref="IncrementalPlanner"/> plans such a resource again only when one of them changes.
/// That result may depend only on the parent, on its views and on its dependents.
/// </summary>
public interface ILocallyPlannedKind
{
    /// <summary>
    /// Returns everything that the plan of a resource reads from the observed state, or null if the state of its server
    /// is unknown. Results that are equal by <see cref="object.Equals(object)"/> must yield the same plan.
    /// </summary>
    object? SelectView(Resource resource, ObservedState observed);
}
