using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>The mechanism with which GitOpsKafka authenticates to Kafka, and its Secret. Immutable.</summary>
public sealed record KafkaAuthenticationSpec
{
    [Required, Description("The authentication mechanism.")]
    public KafkaAuthenticationType Type { get; init; }

    [Description(
        "Secret that contains the credentials. Its keys are `tls.crt` and `tls.key` for `mtls`, `username` and "
            + "`password` for `plain` and SCRAM, `clientId` and `clientSecret` for `oauth`, and `accessKeyId`, "
            + "`secretAccessKey` and optionally `sessionToken` for `aws-msk-iam`. Without it, `aws-msk-iam` uses the "
            + "AWS identity of the GitOpsKafka pods, if the administrator allows that for this namespace. A private "
            + "key must be an unencrypted RSA or ECDSA key. Line breaks at the end of a value are ignored."
    )]
    public ObjectRef? SecretRef { get; init; }

    [Description(
        "The token request. Required for the type `oauth`. All connections share one token, which should be "
            + "valid for at least 30 seconds. It is replaced after 75% of its lifetime, and stays in use until it "
            + "expires if the provider is unavailable."
    )]
    public OAuthClientSpec? Oauth { get; init; }

    [Description("The AWS region. Required for the type `aws-msk-iam`.")]
    public AwsIamSpec? Aws { get; init; }

    [Description(CleartextCredentials.FieldDescription)]
    public bool? AllowCleartext { get; init; }
}
