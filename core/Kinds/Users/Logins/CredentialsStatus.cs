using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>The names in Kafka of a user with graceful rotation. Immutable.</summary>
public sealed record CredentialsStatus
{
    [Description("Name in Kafka that the credential in the Secret authenticates as.")]
    public string? ActiveUserName { get; init; }

    [Description("The credential that the last rotation replaced. Not set once it has been revoked.")]
    public PreviousCredentialStatus? Previous { get; init; }

    [Description("All names in Kafka that can have a password, ACLs or quotas of this user.")]
    public IReadOnlyList<string> UserNames { get; init; } = [];

    /// <summary>Returns this part of a live KafkaUser, or null if it has none or does not match its schema.</summary>
    public static CredentialsStatus? Read(KubeObject? live) =>
        live?.Status.Field("credentials") is null
            ? null
            : (LiveRelatedResources.Read(live) as KafkaUser)?.Status?.Credentials;
}
