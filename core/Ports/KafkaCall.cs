namespace GitOpsKafka.Core.Ports;

/// <summary>Describes one call of an <see cref="IKafkaAdmin"/> to a decorator. Immutable.</summary>
/// <param name="Operation">The name of a write, such as <c>create-topic</c>, or the method of a read.</param>
/// <param name="Target">
/// The topic, user or broker that the call concerns. Empty if it concerns the whole cluster.
/// </param>
/// <param name="IsWrite">Whether the call modifies the cluster.</param>
/// <param name="Describe">Describes a write for the audit log, if its operation and its target do not suffice.</param>
public sealed record KafkaCall(string Operation, string Target, bool IsWrite, Func<string>? Describe = null)
{
    public override string ToString() => Target.Length == 0 ? Operation : $"{Operation} {Target}";
}
