using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>The state in the record of a <see cref="ClusterRequest"/>. Immutable.</summary>
/// <param name="Value">The value of the annotation.</param>
/// <param name="Action">Why the worker has made the request; null if a user has.</param>
public sealed record RequestState(string Value, AutomaticAction? Action)
{
    /// <summary>
    /// The result, which is stored before the annotation is removed. After a crash, a worker therefore neither repeats
    /// the operation nor takes the removal for a withdrawal.
    /// </summary>
    public OperationResult? Result { get; init; }

    /// <summary>Whether the worker has withdrawn its own request, so that the work may become due again.</summary>
    public bool IsObsolete { get; init; }

    /// <summary>Distinguishes the ended request from a later one with the same value; null before the end.</summary>
    public string? Occurrence { get; init; }

    public static RequestState Of(KafkaOperation record) =>
        record.Status.ReadState<RequestState>() ?? new RequestState(record.Spec.Target, null);
}
