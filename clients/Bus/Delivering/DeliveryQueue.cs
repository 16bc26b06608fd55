using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// The unfinished events of one key, in the order of their offsets. Only the first one can be in progress. The lock of
/// <see cref="PumpDispatcher"/> guards this state.
/// </summary>
internal sealed class DeliveryQueue(AssignedPartition partition, string key)
{
    public AssignedPartition Partition => partition;

    public string Key => key;

    public Queue<ChangeDelivery> Deliveries { get; } = new(capacity: 1);
}
