using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Computes the status of a KafkaUser. Pure.</summary>
public static class UserStatus
{
    /// <summary>
    /// Returns the status with updated conditions. It keeps the last reported user name and credential fields.
    /// </summary>
    public static KafkaUserStatus Of(KubeObject live, Health health, DateTimeOffset now)
    {
        var previous = ResourceJson.TryRead<KafkaUser>(live.Json)?.Status ?? new KafkaUserStatus();
        return Conditions.NextStatus(previous, live, health, now);
    }

    /// <summary>Returns the status of a user that is in the desired state.</summary>
    /// <param name="credential">
    /// The issued credential. Null if GitOpsKafka issues none for the user, or if the Secret was deleted, in which case
    /// the reconciler requests a new credential.
    /// </param>
    /// <param name="health">Replaces the ready state if clients cannot use the credential.</param>
    public static KafkaUserStatus Ready(
        KubeObject live,
        string userName,
        CredentialInfo? credential,
        DateTimeOffset now,
        Health? health = null
    )
    {
        var message = $"the last accepted change of user {userName} was applied";
        if (credential?.PasswordProblem is { } problem)
            message += $", but its password {problem}, so only clients that send exactly those bytes can log in";
        var status = Of(live, health ?? new Health.Ready("UserReady", message), now);
        // The names of a deleted Secret still have access in Kafka, and its rotation has still happened.
        var isLost = credential is null && live.At("spec", "authentication") is not null;
        return status with
        {
            UserName = userName,
            Secret = credential?.Secret,
            CertificateExpiry = credential?.Expiry,
            Rotation = isLost ? live.Status.Rotation : credential?.Rotation,
            Endpoints = credential?.Endpoints,
            Credentials = isLost ? CredentialsStatus.Read(live) : credential?.Names,
        };
    }
}
