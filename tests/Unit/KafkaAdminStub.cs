namespace GitOpsKafka.Tests.Unit;

/// <summary>
/// A base class for fake Kafka admin clients. Any call that the derived class does not override fails the test.
/// </summary>
internal abstract class KafkaAdminStub : DelegatingKafkaAdmin
{
    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    ) => throw Unexpected.Call(call.ToString());
}
