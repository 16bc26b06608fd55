using System.Net;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Recognizes a Secret with a replaced certificate, as after a restore of etcd. That certificate may have leaked, so
/// its name must not keep or regain ACLs.
/// </summary>
internal static class NewerCertificates
{
    public const string CertificateOutdated = nameof(CertificateOutdated);

    /// <summary>Returns the name that follows the Secret's certificate if it already has ACLs, or null.</summary>
    public static async Task<string?> FindSuccessorAsync(
        IKafkaAdmin admin,
        KafkaUser user,
        RotationState? stored,
        CancellationToken cancellationToken
    )
    {
        if (stored is not { Credential: UserCredential.WithCertificate } || user.Spec.Authentication?.Rotation is null)
            return null;
        var next = RotationNames.Next(user, stored);
        return await HasAclsAsync(admin, next, cancellationToken) ? next : null;
    }

    /// <summary>Returns the name that has ACLs instead of the name in the Secret, or null.</summary>
    /// <exception cref="KubernetesApiException">Several names have ACLs, so the newest one is unknown.</exception>
    public static async Task<string?> FindNameAsync(
        IKafkaAdmin admin,
        KafkaUser user,
        RotationState? stored,
        CancellationToken cancellationToken
    )
    {
        if (stored is not { Credential: UserCredential.WithCertificate } || user.Spec.Acls.Count == 0)
            return null;
        if (await HasAclsAsync(admin, stored.UserName, cancellationToken))
            return null;

        string?[] notNewer = [stored.UserName, stored.Previous?.UserName, user.Status?.Credentials?.Previous?.UserName];
        var names = await ListNamesAsync(admin, user, cancellationToken);
        names.RemoveAll(name => notNewer.Contains(name, StringComparer.Ordinal));
        // A recreated user starts with its own name again, which is older than any rotated name beside it.
        if (names.Count > 1)
            names.Remove(user.UserName);
        if (names.Count > 1)
            throw new KubernetesApiException(
                HttpStatusCode.Forbidden,
                CertificateOutdated,
                $"the Secret of user {user.UserName} has a revoked certificate, as after a restore of etcd, and the "
                    + $"names {string.Join(", ", names)} have ACLs; find the newest name in the audit log, and remove "
                    + "the ACLs of the other names in Kafka"
            );
        return names.SingleOrDefault();
    }

    /// <summary>Returns the names with ACLs that a certificate of the user can have.</summary>
    public static async Task<List<string>> ListNamesAsync(
        IKafkaAdmin admin,
        KafkaUser user,
        CancellationToken cancellationToken
    ) =>
        (await admin.DescribeUsersAsync(null, cancellationToken))
            .Where(entry => AllowAccess(entry.Value.Acls))
            .Select(entry => entry.Key)
            .Where(name => name == user.UserName || RotationNames.FindCertificateOwner(name) == user.UserName)
            .ToList();

    /// <summary>Ends the grace period of a certificate that has lost its ACLs while the current one has them.</summary>
    public static async Task<RotationState?> WithoutRevokedAsync(
        IKafkaAdmin admin,
        RotationState? stored,
        CancellationToken cancellationToken
    ) =>
        stored is { Credential: UserCredential.WithCertificate, Previous: { } previous }
        && !await HasAclsAsync(admin, previous.UserName, cancellationToken)
        && await HasAclsAsync(admin, stored.UserName, cancellationToken)
            ? stored with
            {
                Previous = null,
            }
            : stored;

    /// <summary>Denials do not count as the ACLs of a name, because a stalled change adds them to a revoked one too.</summary>
    public static bool AllowAccess(IEnumerable<AclBinding> acls) =>
        acls.Any(acl => acl.Permission == AclPermission.Allow);

    public static async Task<bool> HasAclsOnAnyBrokerAsync(
        IKafkaAdmin admin,
        string name,
        CancellationToken cancellationToken
    ) => (await admin.DescribeUserPerBrokerAsync(name, cancellationToken)).Values.Any(view => AllowAccess(view.Acls));

    private static async Task<bool> HasAclsAsync(IKafkaAdmin admin, string name, CancellationToken cancellationToken) =>
        AllowAccess(
            (await admin.DescribeUsersAsync(name, cancellationToken)).GetValueOrDefault(name, UserView.None).Acls
        );
}
