using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Configures graceful rotation, in which two credentials of a user overlap. Immutable.</summary>
public sealed record CredentialRotation
{
    public const string DefaultGracePeriod = "1h";

    [DefaultValue(DefaultGracePeriod), MinLength(2), MaxLength(16), Duration]
    [Description(
        "How long the previous credential keeps working after a rotation, such as 1h. "
            + "A new value also applies to a grace period that is in progress."
    )]
    public string GracePeriod { get; init; } = DefaultGracePeriod;
}
