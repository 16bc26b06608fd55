using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>What one change must do for a user with graceful rotation, derived from its Secret. Immutable.</summary>
/// <param name="State">The state that the Secret must have before a rotation starts.</param>
/// <param name="NextName">The name of the credential to rotate to, or null if no rotation is due.</param>
/// <param name="Provided">The user-provided password, or null if the credential is generated.</param>
public sealed record RotationStep(RotationState State, string? NextName, Password? Provided, RotationAccess Access)
{
    /// <summary>The value that the credential must satisfy, or null.</summary>
    public string? Request { get; private init; }

    /// <summary>Whether the change replaces or revokes a credential.</summary>
    public bool IsTransition { get; private init; }

    /// <summary>
    /// Returns the name of the current credential. If the Secret has no certificate, the new one gets the last name,
    /// because the user's own name would restore the access of the first certificate.
    /// </summary>
    /// <param name="stored">The state in the Secret, or null if the Secret has no credential.</param>
    public static string CurrentNameOf(KafkaUser user, RotationState? stored)
    {
        if (stored is not null)
            return stored.UserName;
        var last = RotationNames.Active(user, user.Status?.Credentials);
        return UsesCertificates(user) && last != RotationNames.AlternateOf(user.UserName) ? last : user.UserName;
    }

    /// <param name="user">The live user, which has <c>spec.authentication</c>.</param>
    /// <param name="stored">The state in the Secret, or null if the Secret has no credential.</param>
    /// <param name="resolved">
    /// The user-provided password, or else the stored, renewed or first credential for <see cref="CurrentNameOf"/>.
    /// </param>
    /// <param name="successor">The name that an unfinished or reverted rotation has given access, or null.</param>
    /// <param name="request">The value for <see cref="Request"/>.</param>
    public static RotationStep Of(
        KafkaUser user,
        RotationState? stored,
        UserCredential resolved,
        string? successor,
        string? request,
        DateTimeOffset now
    )
    {
        var provided = user.Spec.Authentication!.Password is null
            ? null
            : (resolved as UserCredential.WithPassword)?.Password;
        var state = stored?.WithoutExpired(user, now) ?? FirstState(user, resolved, request);
        // A renewed certificate keeps its name. A changed password must go through a rotation.
        if (resolved is UserCredential.WithCertificate)
            state = state with { Credential = resolved };
        // That rotation could only start after the previous grace period.
        if (successor is not null)
            state = state with { Previous = null };
        var next = successor ?? (state.IsRotationDue(user, request, provided) ? RotationNames.Next(user, state) : null);
        if (next is null || (provided is not null && provided.Reveal() != state.StagedPassword?.Reveal()))
            state = state with { StagedPassword = null };

        var previous = state.Previous?.UserName;
        var access = new RotationAccess(
            user,
            RotationNames.Granted(user, state.UserName, previous, next),
            [state.UserName, previous, state.StagedPassword is null ? null : next]
        );
        return new RotationStep(state, next, provided, access)
        {
            Request = request,
            IsTransition = next is not null || stored?.Previous != state.Previous,
        };
    }

    /// <summary>Returns the state in which the Secret has the next credential and the grace period starts.</summary>
    public RotationState Complete(UserCredential next, DateTimeOffset now)
    {
        // The Secret and the status store whole seconds. Rounding up never shortens a grace period.
        var start = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds() + 1);
        return new RotationState(NextName!, next, Request ?? State.Request)
        {
            Previous = new ReplacedCredential(State.UserName, start),
        };
    }

    /// <summary>
    /// A first credential satisfies a pending request. A certificate that replaces a lost one does not, because the
    /// lost certificate has the same name and keeps its access.
    /// </summary>
    private static RotationState FirstState(KafkaUser user, UserCredential credential, string? request)
    {
        var replacesCertificate = UsesCertificates(user) && user.Status?.Credentials?.ActiveUserName is not null;
        return new RotationState(
            CurrentNameOf(user, stored: null),
            credential,
            replacesCertificate ? user.Status!.Rotation : request
        );
    }

    private static bool UsesCertificates(KafkaUser user) =>
        user.Spec.Authentication!.Type == ListenerAuthenticationType.Mtls;
}
