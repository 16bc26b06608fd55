namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>The parameters of a <see cref="ClusterRequest"/>, as the spec of its record has them. Immutable.</summary>
public interface IRequestParameters
{
    /// <summary>Returns the target of the record, which is the same for equal parameters.</summary>
    string ToTarget();

    /// <summary>Returns an imperative phrase, such as <c>replace node 1</c>.</summary>
    string Describe();
}
