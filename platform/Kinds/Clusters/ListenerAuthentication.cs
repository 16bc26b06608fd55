using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters;

public sealed record ListenerAuthentication
{
    [Required, Description("Authentication type: mtls or scram-sha-512.")]
    public ListenerAuthenticationType Type { get; init; }
}
