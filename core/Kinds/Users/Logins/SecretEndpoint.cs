using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>
/// The address of a listener in a user's Secret. Pods that read the Secret only at startup restart when it changes.
/// Immutable.
/// </summary>
public sealed record SecretEndpoint
{
    [ListKey, Required, Description("Name of the listener.")]
    public string Listener { get; init; } = "";

    [Description("Value of the bootstrap.servers client property.")]
    public string? BootstrapServers { get; init; }

    [Description("Value of the security.protocol client property.")]
    public string? SecurityProtocol { get; init; }
}
