namespace GitOpsKafka.Worker.Users;

/// <summary>What a change may do with the password that it found in the user's Secret. Immutable.</summary>
/// <param name="MaySet">Whether the password may be written to Kafka.</param>
/// <param name="IsOutdated">Whether the password is revoked, or Kafka has another one.</param>
/// <param name="Wait">The reason to wait if the change needs a login that was not possible; otherwise null.</param>
internal sealed record PasswordCheck(bool MaySet, bool IsOutdated = false, StepResult.Requeue? Wait = null)
{
    public static PasswordCheck Writable { get; } = new(MaySet: true);

    public static PasswordCheck Outdated { get; } = new(MaySet: false, IsOutdated: true);

    public static PasswordCheck Replaceable { get; } = Outdated with { MayRegenerate = true };

    /// <summary>Whether a fresh password takes the place of this one without a request.</summary>
    public bool MayRegenerate { get; private init; }
}
