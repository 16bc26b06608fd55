namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The definition of a kind whose resources need topics to themselves until their work is finished. The resources of
/// an <see cref="IHeldKind"/> wait in the meantime. See decision 0047.
/// </summary>
public interface IHoldingKind
{
    /// <summary>Returns the topics that a resource claims. Empty if its work is finished.</summary>
    /// <param name="manifest">The resource in Git; null if Git does not contain it or was not read.</param>
    /// <param name="live">The live resource with its status; null only if there is a manifest.</param>
    IEnumerable<TopicClaim> ClaimsOf(Resource? manifest, Resource? live);
}
