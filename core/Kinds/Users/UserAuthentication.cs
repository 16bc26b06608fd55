using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Configures the credential of a user. Immutable.</summary>
public sealed record UserAuthentication
{
    /// <summary>The number of SCRAM hash iterations if the manifest does not specify one.</summary>
    public const int DefaultIterations = 4096;

    [Required]
    [Description(
        "Either mtls (a client certificate that the operator issues and renews) or scram-sha-512 (a "
            + "password). A listener of the cluster must support the type. For oauth, use principal instead. "
            + "Changing it needs an approval."
    )]
    [DeniedValues(ListenerAuthenticationType.None)]
    public ListenerAuthenticationType Type { get; init; }

    [Description(
        "Password for scram-sha-512. If omitted, the operator generates a password. The Secret is read only "
            + "when the KafkaUser changes or is rotated. If you remove this field, the user keeps the password until "
            + "the next rotation."
    )]
    public SecretValue? Password { get; init; }

    [Range(4096, 16_384)]
    [Description(
        "Number of hash iterations for scram-sha-512, from 4096 to 16384. Defaults to 4096. "
            + "After a rotation, the count in Kafka differs by up to 255, because it records the password's revision."
    )]
    public int? Iterations { get; init; }

    [Range(1, 3650)]
    [Description(
        "Validity period of the mtls certificate in days. Must be set together with renewalDays. Defaults to "
            + "the validity period of the cluster's other certificates. A new value applies to the next certificate."
    )]
    public int? ValidityDays { get; init; }

    [Range(1, 3649)]
    [Description(
        "Number of days before expiration at which the mtls certificate is renewed. "
            + "Must be set together with validityDays and be less than that value."
    )]
    public int? RenewalDays { get; init; }

    [Description(
        "Enables graceful rotation: a new credential gets another name in Kafka, and the previous credential "
            + "keeps working for a grace period. If omitted, a rotation replaces a password immediately. The user "
            + "reserves its name with the suffix _alt, and with an underscore and eight hexadecimal digits. Removing "
            + "this field can cause one more rotation, back to the user's own name."
    )]
    public CredentialRotation? Rotation { get; init; }
}
