namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>A credential in its grace period. Immutable.</summary>
/// <param name="ReplacedAt">When the Secret got the next credential.</param>
public sealed record ReplacedCredential(string UserName, DateTimeOffset ReplacedAt)
{
    /// <summary>
    /// Returns the end of the grace period that the user's spec currently has. Without graceful rotation, it is in the
    /// past, although <see cref="ReplacedAt"/> is rounded up to the next second.
    /// </summary>
    public DateTimeOffset ValidUntil(KafkaUser user) =>
        user.Spec.Authentication?.Rotation is { } rotation
            ? ReplacedAt + DurationText.Parse(rotation.GracePeriod)
            : ReplacedAt.AddSeconds(-1);

    internal PreviousCredentialStatus ToStatus(KafkaUser user, DateTimeOffset now) =>
        new()
        {
            UserName = UserName,
            ValidUntil = ValidUntil(user),
            Expired = ValidUntil(user) <= now ? true : null,
        };
}
