using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Restricts the ACLs of a user that cannot get its credential, because the previous credential still works. New grants
/// wait, because that credential may have leaked. Thread-safe.
/// </summary>
internal sealed class AclRevoker(UserWriter users, TenantGuard tenants)
{
    public async Task RevokeAsync(ChangeRun run, Change change, CancellationToken cancellationToken)
    {
        var user = ResourceJson.Read<KafkaUser>(run.Resource.Live!.Json);
        // The ACLs of a user that was never applied do not belong to its resource yet.
        if (user.Status is not { UserName: not null, Credentials: var recorded })
            return;

        // Only the rotator may add or retire a name, because the status can be behind the Secret.
        var active = RotationNames.Active(user, recorded);
        var names = RotationNames
            .Granted(user, active, recorded?.Previous?.UserName)
            .Intersect(RotationNames.Recorded(user.UserName, recorded).Append(active));
        var restrictions = change
            .Effects.OfType<UserEffect.AlterAcls>()
            .Where(alter =>
                names.Contains(alter.User)
                && !run.Written<UserEffect.AlterAcls>().Any(written => AreEqual(written, alter))
            )
            .Select(alter => alter.WithoutGrants())
            .Where(alter => !alter.Added.IsEmpty || !alter.Removed.IsEmpty)
            .ToList();
        if (restrictions.Count == 0 || !await tenants.OwnsNameAsync(user, cancellationToken))
            return;
        foreach (var restriction in restrictions)
        {
            await users.WriteAsync(user.ClusterKey, restriction, cancellationToken);
            run.RecordOnce(restriction);
        }
    }

    private static bool AreEqual(UserEffect.AlterAcls first, UserEffect.AlterAcls second) =>
        first.User == second.User
        && first.Added.SequenceEqual(second.Added)
        && first.Removed.SequenceEqual(second.Removed);
}
