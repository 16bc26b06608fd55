namespace GitOpsKafka.Core.Lag;

/// <summary>A consumer group and its lag. Immutable.</summary>
/// <param name="State">
/// The state as Kafka names it, such as <c>Stable</c> or <c>Empty</c>, or <see cref="UnknownState"/>.
/// </param>
/// <param name="Members">The members, sorted by id. Null if they are unknown.</param>
/// <param name="Topics">The topics for which the group has offsets or assignments, sorted by name.</param>
/// <param name="Problem">Why the offsets of the group are unknown. <paramref name="Topics"/> is then empty.</param>
public sealed record GroupLag(
    string Id,
    RebalanceProtocol Protocol,
    string State,
    ImmutableArray<GroupMember>? Members,
    ImmutableArray<TopicLag> Topics,
    string? Problem = null
)
{
    /// <summary>The state of a group that an earlier poll found, and whose coordinator is now unavailable.</summary>
    public const string UnknownState = "Unknown";

    /// <summary>The sum of the lag of all topics. Null if any part of it is unknown.</summary>
    public long? Records { get; } =
        Problem is null && Topics.All(topic => topic.Records is not null) ? Topics.Sum(topic => topic.Records) : null;

    /// <summary>The highest lag of a topic in seconds. Null if any part of it is unknown.</summary>
    public double? Seconds { get; } =
        Problem is null && Topics.All(topic => topic.Seconds is not null)
            ? Topics.Max(topic => topic.Seconds) ?? 0
            : null;
}
