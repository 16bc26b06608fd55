using System.Net;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Servers;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// What Kafka reveals about the passwords of one user. It keeps a replaced password from becoming valid again, because
/// that password may have leaked. Immutable.
/// </summary>
/// <param name="Iterations">The iteration count for each name of the user; null for a name without a password.</param>
internal sealed record KafkaPasswords(IReadOnlyList<int?> Iterations)
{
    public const string PasswordOutdated = nameof(PasswordOutdated);

    private int Revision => Iterations.Select(PasswordRevisions.FromIterations).Aggregate(0, PasswordRevisions.Newest);

    /// <summary>Returns whether Kafka has a later password than the one from the user's Secret.</summary>
    public bool AreNewerThan(KafkaUser user, UserCredential? stored) =>
        stored is UserCredential.WithPassword password
        && (password.Revision > 0 || user.Status?.PasswordRevision is not null || HasCountOfRotation(user))
        && PasswordRevisions.IsNewer(
            Revision,
            PasswordRevisions.OrDeclared(password.Revision, user.Spec.Authentication)
        );

    /// <summary>Returns the desired credential with its revision. A certificate has none.</summary>
    /// <param name="stored">The credential in the Secret; null if there is none.</param>
    /// <exception cref="KubernetesApiException">The desired password has already been replaced in Kafka.</exception>
    public UserCredential AssignRevision(KafkaUser user, UserCredential? stored, UserCredential desired)
    {
        if (desired is not UserCredential.WithPassword password)
            return desired;
        var previous = stored as UserCredential.WithPassword;
        var isKept = previous?.Password.Reveal() == password.Password.Reveal();
        if (isKept && AreNewerThan(user, stored))
            throw Outdated(user);

        var recorded = PasswordRevisions.OrDeclared(previous?.Revision ?? 0, user.Spec.Authentication);
        var newest = PasswordRevisions.Newest(Revision, recorded);
        // A new resource continues from Kafka's revision, as after an adoption or the loss of the namespace.
        var replacesLostSecret = user.Status?.UserName is not null && Iterations.Any(count => count is not null);
        var isReplacement = previous is null ? replacesLostSecret : !isKept;
        return password with { Revision = isReplacement ? PasswordRevisions.Next(newest) : newest };
    }

    /// <summary>
    /// Returns whether only a rotation explains a count. An earlier release recorded no revision, and an odd count
    /// from that time can also be from another owner or from a previous manifest.
    /// </summary>
    private bool HasCountOfRotation(KafkaUser user)
    {
        var declared = user.Spec.Authentication?.Iterations;
        return (declared is not null || !ServerPolicy.ForKindOf(user.ClusterKey).KeepsUndeclared)
            && Iterations.Contains(PasswordRevisions.ToIterations(declared, Revision));
    }

    private static KubernetesApiException Outdated(KafkaUser user)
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
