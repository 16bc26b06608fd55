namespace GitOpsKafka.Core.Contracts;

/// <summary>The KRaft quorum as its leader reports it. Immutable. Source: KIP-595 and KIP-836.</summary>
/// <param name="Leader">The node id of the leader; null while there is no leader.</param>
/// <param name="Voters">The voters, sorted by node id.</param>
public sealed record QuorumView(int? Leader, ImmutableArray<VoterView> Voters)
{
    /// <summary>
    /// The nodes that replicate the metadata without voting, sorted by node id. These are all brokers, and the
    /// controllers that have not been added as voters yet.
    /// </summary>
    public ImmutableArray<VoterView> Observers { get; init; } = [];

    /// <summary>The names of the listeners that the leader knows, by voter. Empty before Kafka 3.9.</summary>
    public ImmutableDictionary<int, ImmutableArray<string>> Listeners { get; init; } = [];

    /// <summary>The offset after the last committed record of the metadata log.</summary>
    public long HighWatermark { get; init; }
}
