namespace GitOpsKafka.Core.Contracts;

/// <summary>The identity and the brokers of a Kafka cluster, as Kafka reports them. Immutable.</summary>
/// <param name="Brokers">The live brokers, sorted by id.</param>
public sealed record KafkaView(string ClusterId, int? ControllerId, ImmutableArray<BrokerView> Brokers)
{
    /// <summary>
    /// The claim <c>sub</c> of the OAuth token that the client used, which Kafka takes as its user name by default.
    /// Null without such a token.
    /// </summary>
    public string? TokenSubject { get; init; }
}
