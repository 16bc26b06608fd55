using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>
/// An operation that the live objects of one resource request. A kind lists its types, and the worker then keeps a
/// record of each such operation, with its wait, its approval and its result. Pure. See decision 0079.
/// </summary>
/// <param name="name">The value of <see cref="OperationKey.Type"/>. It is stored, so it must not change.</param>
public abstract class OperationType(string name)
{
    public string Name => name;

    /// <summary>Whether a person can cancel the operation. Otherwise only another spec ends it.</summary>
    public virtual bool IsCancelable => false;

    /// <returns>Null for a type that an <see cref="OperationRequest"/> describes, or that a later release has added.</returns>
    public static OperationType? Of(KafkaOperation record) =>
        ResourceKinds.Get(record.Resource.Kind).Operations.FirstOrDefault(type => type.Name == record.Spec.Type);

    /// <summary>Returns the operations that are requested or must be completed, each with another target.</summary>
    public abstract IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed);

    /// <summary>Returns the result of an operation that is no longer due, or null while it is unknown.</summary>
    public abstract OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed);

    /// <summary>Returns the observed records of this type for a resource, oldest first.</summary>
    public IEnumerable<KafkaOperation> RecordsOf(KubeObject live, ObservedState observed) =>
        ResourceOperations.Of(live, observed).Where(record => record.Spec.Type == name);

    public KafkaOperation? FindUnfinished(KubeObject live, ObservedState observed) =>
        RecordsOf(live, observed).FirstOrDefault(record => !record.IsFinished);
}
