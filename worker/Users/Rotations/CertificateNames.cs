using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Keeps the certificate of a user from having the name of a revoked one. A super user keeps its name, because its
/// access does not depend on ACLs. Thread-safe.
/// </summary>
internal sealed class CertificateNames(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    UserHistories histories,
    IdentityGuard identities
)
{
    /// <summary>Returns whether a user without graceful rotation needs a name with a suffix.</summary>
    /// <param name="inKafka">What Kafka has under the user's own name.</param>
    public async Task<bool> NeedsSuffixAsync(
        UserRun run,
        UserView inKafka,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var live = run.Resource.Live!;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var hasAccess = live.Status.UserName is not null && NewerCertificates.AllowAccess(inKafka.Acls);
        if (!MayBeRenamed(user, access))
            return false;
        if (run.IsRotationRequested && RotationNames.FitsCertificateSuffix(user))
            return true;
        if (live.Status.HasCertificate && hasAccess)
            return false;
        if (
            !live.Status.HasCertificate
            && (await ReadRevokedAsync(user, user.UserName, ScopeOf(access, hasAccess), cancellationToken)).Contains(
                user.UserName
            )
        )
            return true;

        // The history may be lost or restored, while the Secret or Kafka still shows a later name.
        if (
            await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken) is not { } secret
            || !UserSecrets.IsOwnedBy(user, secret)
            || RotationSecrets.Read(user, secret) is not { } stored
        )
            return false;
        var later =
            stored.UserName != user.UserName
                ? stored.UserName
                : await NewerCertificates.FindNameAsync(kafka.For(user.ClusterKey), user, stored, cancellationToken);
        return later is not null && !await identities.HasOtherOwnerAsync(live, later, cancellationToken);
    }

    /// <summary>Returns the names of a user that have ACLs, even if its Secret and its status have lost them.</summary>
    public async Task<List<string>> FindGrantedAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var admin = kafka.For(user.ClusterKey);
        var names = new List<string>();
        foreach (var name in await NewerCertificates.ListNamesAsync(admin, user, cancellationToken))
        {
            if (!await identities.HasOtherOwnerAsync(live, name, cancellationToken))
                names.Add(name);
        }

        return names;
    }

    /// <summary>
    /// Checks the own name of a user. One without a certificate gets no suffix, and any user can be named like a rotated
    /// certificate of another one. A user that already has its access under that name keeps it.
    /// </summary>
    /// <exception cref="KubernetesApiException">A revoked certificate would get the user's ACLs.</exception>
    public async Task RequireUnrevokedAsync(KubeObject live, ClientAccess access, CancellationToken cancellationToken)
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var active = RotationNames.Active(user, user.Status?.Credentials);
        var hasOwnName = active == user.UserName || active == RotationNames.AlternateOf(user.UserName);
        if (
            access.SuperUsers.Contains(user.UserName, StringComparer.Ordinal)
            || (live.Status.UserName is not null && hasOwnName)
        )
            return;
        if (user.Spec.Authentication?.Type != ListenerAuthenticationType.Mtls)
        {
            await RequireUnlistedAsync(user.UserName);
            var others = Declarations.FindOthers(user, await identities.ObserveAsync(user, cancellationToken));
            if (
                others
                    .Cast<KafkaUser>()
                    .Select(old => UserHandover.FindUnconfirmedCertificate(old, user))
                    .OfType<string>()
                    .FirstOrDefault() is
                { } message
            )
                throw UserHistories.Reject(message);
        }

        if (live.Status.UserName is null && RotationNames.FindCertificateOwner(user.UserName) is { } owner)
            await RequireUnlistedAsync(owner);

        async Task RequireUnlistedAsync(string principal)
        {
            // An mTLS listener can return with the same CA. Until then, the cache is recent enough and saves a request.
            if (
                access is { AcceptsCertificates: false, MayTrustEarlierCa: false }
                && !await histories.MayExistAsync(user, principal, cancellationToken)
            )
                return;
            var records = (await ReadRevokedAsync(user, principal, access, cancellationToken))[user.UserName];
            if (records.Any())
                throw UserHistories.Reject(
                    $"a revoked certificate has the name {user.UserName} and would get its ACLs; create the user with another "
                        + $"spec.userName, or stop trusting the clients CA and then delete {string.Join(" and ", records)}"
                );
        }
    }

    /// <summary>Records a certificate that the status is about to lose, so that the user's deletion still revokes it.</summary>
    public async Task RecordFormerAsync(KubeObject live, ClientAccess access, CancellationToken cancellationToken)
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (user.Spec.Authentication?.Type == ListenerAuthenticationType.Mtls)
            return;
        if (live.Status.HasCertificate || UserHandover.KeepsCertificate(user) || await HadOneBeforeRebuildAsync())
            await histories.UpdateAsync(
                user,
                history => history with { HasFormerCertificate = true },
                cancellationToken
            );

        async Task<bool> HadOneBeforeRebuildAsync() =>
            access.MayTrustEarlierCa
            && live.Status.UserName is null
            && (await histories.ReadForCertificatesAsync(user, user.UserName, access, cancellationToken)).Values.Any(
                history => history.HasFormerCertificate
            );
    }

    /// <summary>
    /// Replaces a revoked name in the state, and ends the grace period of a revoked certificate. A rotation without a
    /// grace period revokes the current name, because its certificate may have leaked.
    /// </summary>
    /// <param name="stored">The state with the name that Kafka suggests; null if the Secret has no certificate.</param>
    /// <param name="inSecret">The name that the Secret has, or null.</param>
    /// <returns>The state, and the name for a new certificate if the current name is revoked.</returns>
    /// <exception cref="KubernetesApiException">The name is revoked, and too long for a suffix.</exception>
    public async Task<(RotationState? Stored, string? Replacement)> AvoidRevokedAsync(
        UserRun run,
        RotationState? stored,
        string? inSecret,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var live = run.Resource.Live!;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (!MayBeRenamed(user, access))
            return (stored, null);
        var scope = ScopeOf(access, live.Status.HasCertificate || user.Status?.Credentials is not null);
        var revoked = await ReadRevokedAsync(user, user.UserName, scope, cancellationToken);
        var current = RotationStep.CurrentNameOf(user, stored);
        var isRotated = IsRotatedImmediately(run, user, stored);
        if (!revoked.Contains(current) && !isRotated)
        {
            var isPreviousRevoked = stored?.Previous is { } previous && revoked.Contains(previous.UserName);
            return (isPreviousRevoked ? stored! with { Previous = null } : stored, null);
        }

        if (!RotationNames.FitsCertificateSuffix(user))
            throw UserHistories.Reject(
                $"a revoked certificate has the name {user.UserName}, which is too long for a suffix; use another name, or "
                    + $"delete {string.Join(" and ", revoked[current])} to allow all earlier credentials of the user again"
            );

        var names = RotationNames.Unused(user, live.Uid);
        if (!isRotated)
        {
            // The last reported name comes first, so that the clients with its certificate keep working.
            names = names.Prepend(RotationStep.CurrentNameOf(user, stored: null));
        }
        else if (stored is { Credential: UserCredential.WithCertificate { Issued: var issued } })
        {
            names = names.Prepend(RotationNames.SuccessorOf(user, issued));
        }
        else
        {
            // A name with ACLs may belong to the lost certificate.
            names = names.Except(await FindGrantedAsync(live, cancellationToken), StringComparer.Ordinal);
        }

        return (null, names.First(name => name != inSecret && name != current && !revoked.Contains(name)));
    }

    private static bool IsRotatedImmediately(UserRun run, KafkaUser user, RotationState? stored)
    {
        // A grace period needs the name of the previous certificate.
        var isNameKnown = stored is not null || user.Status?.Credentials?.ActiveUserName is not null;
        var isGraceful = user.Spec.Authentication?.Rotation is not null && isNameKnown;
        if (isGraceful || !RotationNames.FitsCertificateSuffix(user))
            return false;
        return stored is null ? run.IsRotationRequested : run.Rotation is not null && run.Rotation != stored.Request;
    }

    /// <summary>A user that works in this cluster must not lose its name to the history of an earlier one.</summary>
    private static ClientAccess ScopeOf(ClientAccess access, bool isWorking) =>
        isWorking ? access with { MayTrustEarlierCa = false } : access;

    /// <summary>Returns the records that list each revoked name of a principal.</summary>
    private async Task<ILookup<string, ObjectKey>> ReadRevokedAsync(
        KafkaUser user,
        string principal,
        ClientAccess access,
        CancellationToken cancellationToken
    ) =>
        (await histories.ReadForCertificatesAsync(user, principal, access, cancellationToken))
            .SelectMany(record => record.Value.Certificates, (record, name) => (Name: name, record.Key))
            .ToLookup(entry => entry.Name, entry => entry.Key, StringComparer.Ordinal);

    public static bool MayBeRenamed(KafkaUser user, ClientAccess access) =>
        user.Spec.Authentication?.Type == ListenerAuthenticationType.Mtls
        && !access.SuperUsers.Contains(user.UserName, StringComparer.Ordinal);
}
