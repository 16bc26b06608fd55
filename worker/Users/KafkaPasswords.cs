using System.Net;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// What Kafka reveals about the passwords of one user. It keeps a replaced password from becoming valid again, because
/// that password may have leaked. Immutable.
/// </summary>
/// <param name="Iterations">The iteration count for each name of the user that has a password.</param>
/// <param name="IsLost">Whether a broker lacks the current password, although another one may report it.</param>
internal sealed record KafkaPasswords(IReadOnlyDictionary<string, int> Iterations, bool IsLost)
{
    public const string PasswordOutdated = nameof(PasswordOutdated);

    private IEnumerable<int> Revisions => Iterations.Values.Select(count => PasswordRevisions.FromIterations(count));

    private int Revision => Revisions.Aggregate(0, PasswordRevisions.Newest);

    /// <summary>
    /// Returns whether Kafka must get the Secret's password. A new generated password always changes the count. With
    /// the same count, Kafka has either that password or a replacement, so a write is needless or harmful.
    /// </summary>
    /// <param name="user">The user, under the name that the password belongs to.</param>
    public bool MustSet(KafkaUser user, int iterations) =>
        !IsGenerated(user) || IsLost || Iterations.GetValueOrDefault(user.UserName) != iterations;

    /// <summary>Returns whether a worker generated the password to replace another one, and did not finish.</summary>
    public bool AwaitGenerated(KafkaUser user, RotationState stored) =>
        IsGenerated(user)
        && Iterations.Count > 0
        // While a password is staged, the revision belongs to that one.
        && stored is { StagedPassword: null, Credential: UserCredential.WithPassword { Revision: var revision } }
        && IsPending(user, revision);

    /// <summary>
    /// Returns whether Kafka has a revision that neither the Secret nor the status knows. The user's history may then be
    /// just as old, and omit a revoked password.
    /// </summary>
    /// <param name="stored">The revision in the Secret, or 0.</param>
    public bool AreUnknown(KafkaUser user, int stored) =>
        AreAhead(user, PasswordRevisions.Newest(stored, user.Status?.PasswordRevision ?? 0));

    /// <summary>Returns whether Kafka reports a password, but only one from before a revision.</summary>
    public bool AreBehind(int revision) => Iterations.Count > 0 && PasswordRevisions.IsNewer(revision, Revision);

    /// <summary>Returns whether Kafka has a later password than the one from the user's Secret.</summary>
    public bool AreNewerThan(KafkaUser user, RotationState? stored)
    {
        if (stored is not { Credential: UserCredential.WithPassword { Revision: var revision } })
            return false;
        if (AreAhead(user, revision))
            return true;

        if (!IsGenerated(user) || Iterations.Count == 0 || IsPending(user, revision))
            return false;
        return !Iterations.ContainsKey(stored.UserName) || (revision > 0 && !Revisions.Contains(revision));
    }

    /// <summary>Returns the desired credential with its revision. A certificate has none.</summary>
    /// <param name="stored">The credential in the Secret; null if there is none.</param>
    /// <param name="isOutdated">The result of <see cref="AreNewerThan"/>.</param>
    /// <exception cref="KubernetesApiException">The desired password has already been replaced in Kafka.</exception>
    public UserCredential AssignRevision(
        KafkaUser user,
        UserCredential? stored,
        UserCredential desired,
        bool isOutdated
    )
    {
        if (desired is not UserCredential.WithPassword password)
            return desired;
        var previous = stored as UserCredential.WithPassword;
        var isKept = previous?.Password.Reveal() == password.Password.Reveal();
        if (isKept && isOutdated)
            throw Outdated(user);

        var recorded = PasswordRevisions.OrDeclared(previous?.Revision ?? 0, user.Spec.Authentication);
        var newest = PasswordRevisions.Newest(Revision, recorded);
        // A new resource may provide the password that Kafka has, as after an adoption or the loss of the namespace.
        var replacesUnknown =
            Iterations.Count > 0 && (IsGenerated(user) || (user.Status?.UserName ?? user.Status?.Secret) is not null);
        var isReplacement = previous is null ? replacesUnknown : !isKept;
        return password with { Revision = isReplacement ? PasswordRevisions.Next(newest) : newest };
    }

    private bool AreAhead(KafkaUser user, int revision) =>
        (revision > 0 || user.Status?.PasswordRevision is not null || HasCountOfRotation(user))
        && PasswordRevisions.IsNewer(Revision, PasswordRevisions.OrDeclared(revision, user.Spec.Authentication));

    /// <summary>
    /// A recreated user starts at 0 again, so a higher revision is only newer until the status confirms its write.
    /// </summary>
    private bool IsPending(KafkaUser user, int revision) =>
        PasswordRevisions.IsNewer(revision, Revision) && revision != user.Status?.PasswordRevision;

    /// <summary>
    /// Returns whether only a rotation explains a count. Before the status records a revision, an odd count can also be
    /// from another owner or from a previous manifest.
    /// </summary>
    private bool HasCountOfRotation(KafkaUser user)
    {
        var declared = user.Spec.Authentication?.Iterations;
        return (declared is not null || !ServerPolicy.ForKindOf(user.ClusterKey).KeepsUndeclared)
            && Iterations.Values.Contains(PasswordRevisions.ToIterations(declared, Revision));
    }

    private static bool IsGenerated(KafkaUser user) => user.Spec.Authentication?.Password is null;

    public static KubernetesApiException Outdated(KafkaUser user)
    {
        var preparation = user.Spec.Authentication?.Password is { SecretKeyRef: var reference }
            ? $"store the current password or a new one in Secret {reference.Name}, and "
            : "";
        return new KubernetesApiException(
            HttpStatusCode.Forbidden,
            PasswordOutdated,
            $"Kafka has a newer password for user {user.UserName} than its Secret, as after a restore of etcd; "
                + $"{preparation}give the annotation {MetadataKeys.Rotate} a new value"
        );
    }
}
