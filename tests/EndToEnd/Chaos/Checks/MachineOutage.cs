namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>A period in which a machine was powered off or cut off from the other machines. Immutable.</summary>
internal sealed record MachineOutage(string Machine, DateTimeOffset From, DateTimeOffset Until);
