using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>
/// The state of graceful rotation. It is stored in the user's Secret, so it changes atomically with the credential that
/// clients read. Immutable. Its string form never contains a secret.
/// </summary>
/// <param name="UserName">The name in Kafka that the credential belongs to.</param>
/// <param name="Request">The last handled value of <see cref="MetadataKeys.Rotate"/>, or null.</param>
public sealed record RotationState(string UserName, UserCredential Credential, string? Request)
{
    /// <summary>The credential that the last rotation replaced, or null once it has been revoked.</summary>
    public ReplacedCredential? Previous { get; init; }

    /// <summary>The next password, which is stored before Kafka gets it. Null between rotations.</summary>
    public Password? StagedPassword { get; init; }

    /// <summary>Returns the state without a previous credential whose grace period has ended.</summary>
    public RotationState WithoutExpired(KafkaUser user, DateTimeOffset now) =>
        Previous?.ValidUntil(user) <= now ? this with { Previous = null } : this;

    /// <summary>
    /// Returns whether the credential must be replaced now. A rotation waits for the end of the previous grace period,
    /// because it would otherwise revoke a credential that clients may still use.
    /// </summary>
    /// <param name="request">The value that the credential must satisfy, or null.</param>
    /// <param name="provided">The user-provided password, or null if the credential is generated.</param>
    public bool IsRotationDue(KafkaUser user, string? request, Password? provided)
    {
        if (Previous is not null)
            return false;
        if (user.Spec.Authentication?.Rotation is null)
            return RotationNames.MustReturnFrom(user, UserName);
        if (request is not null && request != Request)
            return true;
        return provided is not null
            && Credential is UserCredential.WithPassword { Password: var current }
            && current.Reveal() != provided.Reveal();
    }

    /// <returns>Null if the user no longer has graceful rotation and is back under its own name.</returns>
    public CredentialsStatus? ToStatus(KafkaUser user, DateTimeOffset now)
    {
        if (user.Spec.Authentication?.Rotation is null && UserName == user.UserName && Previous is null)
            return null;
        return new CredentialsStatus
        {
            ActiveUserName = UserName,
            Previous = Previous?.ToStatus(user, now),
            UserNames = [.. RotationNames.Granted(user, UserName, Previous?.UserName)],
        };
    }
}
