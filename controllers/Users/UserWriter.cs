using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Changes the ACLs, quotas and passwords of users in Kafka. It modifies only the given user. Thread-safe.
/// </summary>
internal sealed class UserWriter(IKafkaAdminProvider kafka)
{
    /// <returns>False if this writer does not handle the effect.</returns>
    public async Task<bool> WriteAsync(ResourceKey cluster, Effect effect, CancellationToken cancellationToken)
    {
        var admin = kafka.For(cluster);
        switch (effect)
        {
            case UserEffect.TakePassword removal:
                await admin.RemovePasswordAsync(removal.User, cancellationToken);
                return true;
            case UserEffect.AlterAcls alter:
                // Add the new ACLs first, so that clients are never left without permissions.
                if (!alter.Added.IsEmpty)
                    await admin.AddAclsAsync(alter.User, alter.Added, cancellationToken);
                if (!alter.Removed.IsEmpty)
                    await admin.RemoveAclsAsync(alter.User, alter.Removed, cancellationToken);
                return true;
            case UserEffect.SetQuotas set:
                await admin.SetQuotaAsync(EntityOf(set.User), set.Limits, cancellationToken);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Removes the password, ACLs and quotas of a user. It succeeds if they are already removed.</summary>
    /// <param name="keepsPassword">Whether the password belongs to someone else.</param>
    public async Task RemoveAsync(
        ResourceKey cluster,
        string user,
        bool keepsPassword,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(cluster);
        if (!(await admin.DescribeUsersAsync(user, cancellationToken)).TryGetValue(user, out var view))
            return;
        if (view.Iterations is not null && !keepsPassword)
            await admin.RemovePasswordAsync(user, cancellationToken);
        if (!view.Acls.IsEmpty)
            await admin.RemoveAclsAsync(user, view.Acls, cancellationToken);
        if (view.Quotas != QuotaLimits.None)
            await admin.SetQuotaAsync(EntityOf(user), QuotaLimits.None, cancellationToken);
    }

    private static QuotaEntity EntityOf(string user) => new() { User = new QuotaName(user) };
}
