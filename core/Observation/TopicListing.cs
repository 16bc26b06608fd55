namespace GitOpsKafka.Core.Observation;

/// <summary>
/// The topics of a cluster, as far as the client may read them. A topic that is in neither collection does not exist, or
/// the client lacks the permission to describe it. Immutable.
/// </summary>
/// <param name="Topics">The topics by name.</param>
public sealed record TopicListing(ImmutableSortedDictionary<string, TopicView> Topics)
{
    /// <summary>The topics that Kafka refused to describe, each with the rejection.</summary>
    public ImmutableDictionary<string, ServerApiException> Unreadable { get; init; } =
        ImmutableDictionary<string, ServerApiException>.Empty;

    public IEnumerable<string> UnreadableNames => Unreadable.Keys;

    /// <summary>Returns why a topic is unreadable, or null if it is not.</summary>
    public IRequestFailure? FailureOf(string topic) => Unreadable.GetValueOrDefault(topic);

    public bool Equals(TopicListing? other) =>
        ViewEquality.AreEqual(Topics, other?.Topics) && ViewEquality.AreEqual(Unreadable, other?.Unreadable);

    public override int GetHashCode() => Topics.Count;
}
