namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

/// <summary>A bearer token for SASL OAUTHBEARER. Immutable. Its string form does not contain the token.</summary>
internal sealed record AccessToken(SensitiveText Value, DateTimeOffset IssuedAt, DateTimeOffset ExpiresAt)
{
    /// <summary>The claim <c>sub</c>, or null if the token is not a JWT that has it.</summary>
    public string? Subject { get; init; }
}
