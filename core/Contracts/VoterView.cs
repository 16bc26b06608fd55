namespace GitOpsKafka.Core.Contracts;

/// <summary>The replication state of one voter or observer. Immutable.</summary>
/// <param name="Lag">The number of metadata log records that the node lacks.</param>
/// <param name="SinceCaughtUp">
/// The time since the node was last caught up; null if it has not caught up since the leader was elected.
/// </param>
public sealed record VoterView(int Id, long Lag, TimeSpan? SinceCaughtUp)
{
    /// <summary>
    /// The directory id. Null for a static quorum (<c>controller.quorum.voters</c>), and before Kafka 3.9.
    /// </summary>
    public DirectoryId? Directory { get; init; }
}
