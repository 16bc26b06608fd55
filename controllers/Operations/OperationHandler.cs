using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Operations;

/// <summary>What the generic code must know about one type of operation. Implementations are thread-safe.</summary>
internal abstract class OperationHandler
{
    /// <summary>The value of <see cref="OperationKey.Type"/>. It is stored, so it must not change.</summary>
    public abstract string Type { get; }

    /// <summary>
    /// Whether an interrupted operation sends its write again, because the server has no evidence of it. A running
    /// record that may come from a restore then needs an approval.
    /// </summary>
    public virtual bool RepeatsWrite => false;

    /// <summary>Whether the state of a finished record never expires, because later changes read it.</summary>
    public virtual bool KeepsState => false;

    /// <summary>Whether the operation needs no resource, so that <see cref="AdvanceAsync"/> replaces its change.</summary>
    public virtual bool OutlivesResource => false;

    /// <summary>Takes the next step of an unfinished operation that outlives its resource.</summary>
    public virtual Task AdvanceAsync(
        TrackedOperation operation,
        ObservedState cached,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException($"only a change advances an operation of the type {Type}");

    /// <summary>Returns whether a change of the live resource would still advance the operation.</summary>
    public abstract bool IsRequested(KafkaOperation record, KubeObject live);

    /// <summary>Finds the result of a running operation that is no longer requested. It only reads servers.</summary>
    public virtual Task SettleAsync(TrackedOperation operation, CancellationToken cancellationToken) =>
        operation.FinishAsync(OperationPhase.Unconfirmed, "its request was removed after its start", cancellationToken);

    /// <summary>Returns the result in the status of the resource for a request whose record is lost, or null.</summary>
    public virtual KafkaOperationStatus? FindReportedResult(ChangeRun run) => null;
}
