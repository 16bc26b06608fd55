using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>The state from which a change of a user with further names starts. Immutable.</summary>
/// <param name="Stored">The corrected state of the Secret; null if it has no usable credential.</param>
/// <param name="IsRequested">Whether the Secret does not record the requested rotation.</param>
/// <param name="Unknown">The result of <see cref="UnknownCertificates"/>.</param>
internal sealed record RotationStart(RotationState? Stored, bool IsRequested, IReadOnlyList<string> Unknown)
{
    /// <summary>The credential in the Secret; null if there is none, or if the user needs a new certificate.</summary>
    public UserCredential? Kept { get; init; }

    /// <summary>The name that an unfinished or reverted rotation has given access, or null.</summary>
    public string? Successor { get; init; }

    /// <summary>The name for a new certificate if the current name is revoked; otherwise null.</summary>
    public string? Replacement { get; init; }

    public PasswordCheck Check { get; private init; } = PasswordCheck.Writable;

    /// <summary>An outdated password gets no grace period, so the user starts again as if its Secret were lost.</summary>
    public RotationStart After(PasswordCheck check) =>
        this with
        {
            Check = check,
            Stored = check.IsOutdated ? null : Stored,
        };
}
