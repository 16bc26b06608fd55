using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>The spec of a <see cref="ClusterRequest"/> besides its target. Immutable.</summary>
/// <param name="RequestedAt">Distinguishes a repeated request from the first one; null if it is unknown.</param>
/// <param name="Action">Why the worker has made the request; null if a user has.</param>
public sealed record RequestParameters(DateTimeOffset? RequestedAt, AutomaticAction? Action)
{
    public static RequestParameters Of(KafkaOperation record) =>
        record.Spec.ReadParameters<RequestParameters>() ?? new RequestParameters(null, null);
}
