using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>One <see cref="ClusterRequest"/> that a change must still perform. Immutable.</summary>
/// <param name="Value">The target of the record, in the format of the type.</param>
/// <param name="Record">Null until a worker has created it from the annotation.</param>
public sealed record PendingRequest(
    ClusterRequest Type,
    string Value,
    RequestParameters Parameters,
    KafkaOperation? Record
)
{
    /// <inheritdoc cref="RequestParameters.Action"/>
    public AutomaticAction? Action => Parameters.Action;

    /// <summary>The part of a change ID that is the same before and after the record is created.</summary>
    internal string Occurrence => $"{Parameters.RequestedAt?.ToUnixTimeSeconds()}";

    internal Cause CauseOf(ResourceDifference difference) =>
        Action is null
            ? difference.KubectlCause(Type.AnnotationPath)
            : new Cause.FromKubectl(difference.Commit, [MetadataKeys.WorkerManager]) { Reason = Action.Reason };
}
