using GitOpsKafka.Adapters.Bus;

namespace GitOpsKafka.Worker.Consuming;

/// <summary>
/// The mediator message that carries a requested, blocked or unblocked change from the event topic to its handler.
/// </summary>
public sealed record HandleChange(ChangeDelivery Delivery);
