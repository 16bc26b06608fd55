using System.Net;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Finds rotated names that have ACLs although neither the Secret nor the status knows them. A name derives from the
/// certificate that it replaces, so a renewal hides it from a restored Secret. Kafka does not show whether such a name
/// is newer, so it is never adopted. An instance lists the users of one cluster once. Not thread-safe.
/// </summary>
internal sealed class UnknownCertificates
{
    private List<string>? _namesWithAcls;

    /// <returns>No names if the Secret's own name has no ACLs, which <see cref="NewerCertificates"/> handles.</returns>
    public async Task<IReadOnlyList<string>> FindAsync(
        IKafkaAdmin admin,
        KafkaUser user,
        RotationState? stored,
        CancellationToken cancellationToken
    )
    {
        if (stored is not { Credential: UserCredential.WithCertificate } || user.Spec.Authentication?.Rotation is null)
            return [];
        if (_namesWithAcls is null)
        {
            var all = await admin.DescribeUsersAsync(null, cancellationToken);
            _namesWithAcls =
            [
                .. all.Where(entry => NewerCertificates.AllowAccess(entry.Value.Acls)).Select(entry => entry.Key),
            ];
        }

        var names = _namesWithAcls.FindAll(name =>
            name.StartsWith(user.UserName, StringComparison.Ordinal) && RotationNames.IsNameOf(user.UserName, name)
        );
        if (!names.Remove(stored.UserName))
            return [];
        var known = RotationNames
            .Managed(user, user.Status?.Credentials)
            .Add(RotationNames.AlternateOf(user.UserName))
            .Add(RotationNames.Next(user, stored));
        var unknown = new List<string>();
        foreach (var name in names.Where(name => !known.Contains(name) && name != stored.Previous?.UserName))
        {
            // The list may be from before a revocation.
            var views = await admin.DescribeUserPerBrokerAsync(name, cancellationToken);
            if (views.Values.All(view => NewerCertificates.AllowAccess(view.Acls)))
                unknown.Add(name);
        }

        return unknown;
    }

    /// <exception cref="KubernetesApiException">There is an unknown name.</exception>
    public static void EnsureNone(KafkaUser user, IReadOnlyList<string> names)
    {
        if (names.Count > 0)
            throw new KubernetesApiException(
                HttpStatusCode.Forbidden,
                NewerCertificates.CertificateOutdated,
                $"the Secret of user {user.UserName} may have a replaced certificate, as after a restore of etcd, "
                    + $"because Kafka also has ACLs for {string.Join(", ", names)}; give the annotation "
                    + $"{MetadataKeys.Rotate} a new value, which removes those ACLs immediately"
            );
    }
}
