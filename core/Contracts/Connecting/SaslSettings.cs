namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>A SASL mechanism with its credentials. Immutable. Its string form is the name of the mechanism.</summary>
public abstract record SaslSettings
{
    public const string Plain = "PLAIN";
    public const string ScramSha256 = "SCRAM-SHA-256";
    public const string ScramSha512 = "SCRAM-SHA-512";
    public const string OAuthBearer = "OAUTHBEARER";

    private SaslSettings(string mechanism) => Mechanism = mechanism;

    /// <summary>The name of the mechanism in the Kafka protocol.</summary>
    public string Mechanism { get; }

    public sealed override string ToString() => Mechanism;

    /// <summary>PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.</summary>
    public sealed record UserPassword(string Mechanism, string User, SensitiveText Password) : SaslSettings(Mechanism);

    /// <summary>OAUTHBEARER with tokens from the client credentials grant.</summary>
    public sealed record OAuth(Uri TokenEndpoint, string ClientId, SensitiveText ClientSecret)
        : SaslSettings(OAuthBearer)
    {
        public string? Scope { get; init; }

        public string? Audience { get; init; }

        public SaslExtensions Extensions { get; init; } = SaslExtensions.None;

        /// <summary>The CA certificates of the token endpoint in PEM format, or null to trust the system's CAs.</summary>
        public string? CaPem { get; init; }
    }

    /// <summary>OAUTHBEARER with tokens that are signed for Amazon MSK.</summary>
    /// <param name="Keys">Null to use the AWS identity of this process.</param>
    public sealed record AwsIam(string Region, AwsKeys? Keys) : SaslSettings(OAuthBearer);
}
