namespace GitOpsKafka.Core.Kinds;

/// <summary>The definition of a kind whose rules depend on a profile and can be waived by exceptions.</summary>
public interface IProfiledKind
{
    /// <summary>Returns the profile that applies to the resource, or null if it has none or it is unknown.</summary>
    ClusterProfile? ProfileOf(Resource resource, IRelatedResources related);

    /// <summary>Returns <c>spec.exceptions</c>. Before schema validation, the list and its items may be null.</summary>
    IReadOnlyList<RuleException>? ExceptionsOf(Resource resource);
}
