namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>Identifies the publisher of events. Immutable.</summary>
/// <param name="Role">The prefix of the producer's name, such as <c>reconciler</c>.</param>
/// <param name="Source">The CloudEvents source of its events, such as <c>/reconciler/orders-platform</c>.</param>
public sealed record PublisherName(string Role, string Source);
