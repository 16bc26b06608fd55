using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

public sealed record ListenerAuthentication
{
    [Required, Description("Authentication type: mtls, scram-sha-512, oauth, custom or none.")]
    public ListenerAuthenticationType Type { get; init; }

    [Description(
        "How the brokers validate access tokens. Required for the type oauth. A token must have the claims exp "
            + "and iat, and Kafka allows a clock difference of 30 seconds."
    )]
    public ListenerOAuth? Oauth { get; init; }

    [MaxLength(128)]
    [Description(
        "Kafka's settings for the type custom, without the prefix listener.name.<name>. They must set "
            + "sasl.enabled.mechanisms, or ssl.client.auth: required and a truststore. Use config providers for "
            + "secrets."
    )]
    public IReadOnlyDictionary<string, ConfigValue>? Config { get; init; }
}
