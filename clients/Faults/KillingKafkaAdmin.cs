namespace GitOpsKafka.Clients.Faults;

/// <summary>Routes the writes to one Kafka cluster through the kill switch. Thread-safe.</summary>
internal sealed class KillingKafkaAdmin(IKafkaAdmin inner, KillSwitch killSwitch) : DelegatingKafkaAdmin
{
    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    ) => call.IsWrite ? killSwitch.WriteAsync(call.Operation, call.Target, () => invoke(inner)) : invoke(inner);
}
