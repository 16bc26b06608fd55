using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds;

/// <summary>The definition of a kind whose <c>spec.policies</c> apply to its dependents. See decision 0076.</summary>
public interface IPolicyOwnerKind
{
    /// <summary>Returns <c>spec.policies</c>. Before schema validation, the list and its items may be null.</summary>
    IReadOnlyList<Policy>? PoliciesOf(Resource owner);

    /// <summary>
    /// Returns the fields of the spec that decide whether a dependent complies, including the policies. They are
    /// compared as JSON.
    /// </summary>
    object PolicyInputsOf(Resource owner);
}
