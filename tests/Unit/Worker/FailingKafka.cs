namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>Wraps Kafka clusters so that the calls that a test selects fail.</summary>
/// <param name="failureOf">Returns the failure of a call, or null to pass the call on.</param>
internal sealed class FailingKafka(IKafkaAdminProvider inner, Func<KafkaCall, Exception?> failureOf)
    : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new FailingAdmin(inner.For(cluster), failureOf);

    private sealed class FailingAdmin(IKafkaAdmin inner, Func<KafkaCall, Exception?> failureOf) : DelegatingKafkaAdmin
    {
        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => failureOf(call) is { } failure ? Task.FromException<T>(failure) : invoke(inner);
    }
}
