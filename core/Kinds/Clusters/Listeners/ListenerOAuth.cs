using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Configures how the brokers validate the access tokens of a listener (KIP-768). Immutable.</summary>
public sealed record ListenerOAuth
{
    public const int DefaultReauthenticationSeconds = 3600;

    [Required, MinLength(1), MaxLength(2048), Description("The exact value of the `iss` claim that tokens must have.")]
    public string Issuer { get; init; } = "";

    [Required, MinLength(1), MaxLength(2048)]
    [Description(
        "URL of the JSON Web Key Set with the issuer's signing keys. A broker does not start while this URL is "
            + "unreachable. It fetches the keys every hour, and in the background after a token with an unknown key, "
            + "so it can reject the first tokens of a new key."
    )]
    public string JwksUrl { get; init; } = "";

    [Description(
        "Whether jwksUrl may use HTTP, for example if a service mesh encrypts the connection. A loopback address "
            + "does not need it."
    )]
    public bool? AllowCleartext { get; init; }

    [Required, MinLength(1), MaxLength(16)]
    [Description("Accepted audiences. The `aud` claim of a token must contain at least one of them.")]
    public IReadOnlyList<string> Audiences { get; init; } = [];

    [MinLength(1), MaxLength(256)]
    [Description("The top-level claim whose value is the user name in ACLs and quotas. Defaults to `sub`.")]
    public string? UserNameClaim { get; init; }

    [Description(
        "Secret key that contains the CA certificates of jwksUrl, in PEM format. Defaults to the CAs of the "
            + "image's Java runtime. Brokers read it when they start, and do not start without it. Add a new CA and "
            + "restart the brokers before the issuer uses it."
    )]
    public SecretKeyRef? CaSecretRef { get; init; }

    [Range(0, 2_592_000)]
    [Description(
        "Maximum number of seconds before a connection must authenticate again. It must also do so when its "
            + "token expires. Clients before Kafka 2.2 or librdkafka 2.2 are disconnected instead. Defaults to 3600. "
            + "With 0, an open connection outlives its token."
    )]
    public int? ReauthenticationSeconds { get; init; }
}
