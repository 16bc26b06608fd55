namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>Injects faults into the calls of one process to one Kafka cluster. Thread-safe.</summary>
public sealed class FaultyKafkaAdmin(IKafkaAdmin inner, FaultPlan plan, ProcessIncarnation process)
    : DelegatingKafkaAdmin
{
    private readonly FaultInjector _faults = new(plan, process, call => new ServerApiException(
        isRejection: false,
        $"Local: Timed out ({call})"
    ));

    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    ) => _faults.CallAsync(call.ToString(), () => invoke(inner), cancellationToken);
}
