using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters;

public sealed record ListenerAuthentication
{
    [Required, Description("Authentication type: mtls, scram-sha-512 or oauth.")]
    public ListenerAuthenticationType Type { get; init; }

    [Description("How the brokers validate access tokens. Required for the type oauth.")]
    public ListenerOAuth? Oauth { get; init; }
}
