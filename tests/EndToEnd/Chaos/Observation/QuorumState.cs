namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>The quorum, as its leader reports it. Immutable.</summary>
/// <param name="Following">The leader, and the voters that have recently fetched from it.</param>
internal sealed record QuorumState(IReadOnlyList<int> Voters, IReadOnlyList<int> Following);
