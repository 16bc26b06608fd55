using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>The scheme with which GitOpsKafka authenticates to a REST API, and its Secret. Immutable.</summary>
public sealed record ServiceAuthenticationSpec
{
    [Required, Description("The authentication scheme.")]
    public ServiceAuthenticationType Type { get; init; }

    [Required]
    [Description(
        "Secret that contains the credentials. Its keys are `username` and `password` for `basic`, `token` for "
            + "`bearer`, and `clientId` and `clientSecret` for `oauth`."
    )]
    public ObjectRef SecretRef { get; init; } = new();

    [Description(
        "The token request. Required for the type `oauth`. Of its extensions, `logicalCluster` and `identityPoolId` "
            + "are supported, and are sent in the headers that Confluent Cloud expects."
    )]
    public OAuthClientSpec? Oauth { get; init; }

    [Description(CleartextCredentials.FieldDescription)]
    public bool? AllowCleartext { get; init; }
}
