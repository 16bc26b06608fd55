using MassTransit.Middleware;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// One event on its way through the <see cref="DeliveryPipeline"/>. The context is canceled as soon as the partition
/// stops, which ends the wait for a slot or a retry. A running handler is canceled only after the grace period.
/// </summary>
internal sealed class DeliveryContext(AssignedPartition partition, ChangeDelivery delivery, LaneSlots slots)
    : BasePipeContext(partition.Stopping)
{
    public ChangeDelivery Delivery => delivery;

    /// <summary>The slots of the event's lane.</summary>
    public LaneSlots Slots => slots;

    /// <summary>Canceled when a running handler must stop.</summary>
    public CancellationToken Lost => partition.Lost;
}
