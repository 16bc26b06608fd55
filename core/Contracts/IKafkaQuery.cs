namespace GitOpsKafka.Core.Contracts;

/// <summary>A Kafka request that changes nothing, and that any broker can serve.</summary>
/// <typeparam name="TResponse">The parsed response.</typeparam>
public interface IKafkaQuery<TResponse>
{
    /// <summary>Describes the request, such as <c>list transactions</c>.</summary>
    string Operation { get; }
}
