namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The definition of a kind whose changes can be blocked after kubectl has applied them. The transition rules allow
/// the revert of such a change. See <see cref="LastAppliedResource"/>.
/// </summary>
public interface IRevertibleKind
{
    /// <summary>Returns a copy of the live resource with the spec of another resource of the same kind.</summary>
    Resource WithSpecOf(Resource live, Resource other);
}
