using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>A token request with the client credentials grant (RFC 6749, section 4.4). Immutable.</summary>
public sealed record OAuthClientSpec
{
    [Required, MinLength(1), MaxLength(2048)]
    [Description(
        "HTTPS URL of the identity provider's token endpoint. GitOpsKafka uses the client credentials grant, "
            + "with the secret in the Authorization header, or in the body if the provider rejects the header. It uses "
            + "`HTTPS_PROXY` and follows no redirects."
    )]
    public string TokenEndpoint { get; init; } = "";

    [MinLength(1), MaxLength(1024), Description("Space-separated scopes to request.")]
    public string? Scope { get; init; }

    [MinLength(1), MaxLength(1024), Description("The `audience` parameter, which some identity providers require.")]
    public string? Audience { get; init; }

    [MaxLength(16)]
    [Description("SASL extensions for the broker, such as `logicalCluster` and `identityPoolId` for Confluent Cloud.")]
    public IReadOnlyDictionary<string, string>? Extensions { get; init; }

    [Description(
        "Secret key that contains the CA certificates of the token endpoint, in PEM format. Defaults to the system's "
            + "CAs."
    )]
    public SecretKeyRef? CaSecretRef { get; init; }
}
