using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>One <see cref="ClusterRequest"/> that a change must still perform. Immutable.</summary>
/// <param name="Value">The target of the record, in the format of the type.</param>
/// <param name="RequestedAt">Distinguishes a repeated request from the first one; null if it is unknown.</param>
/// <param name="Record">Null until a worker has created it from the annotation.</param>
public sealed record PendingRequest(
    ClusterRequest Type,
    string Value,
    DateTimeOffset? RequestedAt,
    KafkaOperation? Record
)
{
    /// <summary>Why the worker has made the request; null if a user has.</summary>
    public AutomaticAction? Action => Record is null ? null : ActionResults.ActionOf(Record.Spec);

    /// <summary>The part of a change ID that is the same before and after the record is created.</summary>
    internal string Occurrence => $"{RequestedAt?.ToUnixTimeSeconds()}";

    internal Cause CauseOf(ResourceDifference difference) =>
        Action is null
            ? difference.KubectlCause(Type.AnnotationPath)
            : new Cause.FromKubectl(difference.Commit, [MetadataKeys.WorkerManager]) { Reason = Action.Reason };
}
