using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>Grants and revokes the access of all names that a user has in Kafka. Thread-safe.</summary>
internal sealed class RotationAccessWriter(
    IKafkaAdminProvider kafka,
    UserWriter users,
    UserHistories histories,
    StatusWriter status,
    TenantGuard tenants
)
{
    /// <summary>
    /// Checks the grant against the live user. The change was checked only against its manifest, which lacks the names
    /// that the status still lists after graceful rotation was disabled.
    /// </summary>
    /// <returns>Null if the user owns all its names; otherwise the reason to wait.</returns>
    public async Task<StepResult.Requeue?> CheckOwnershipAsync(KafkaUser live, CancellationToken cancellationToken) =>
        await tenants.OwnsNameAsync(live, cancellationToken)
            ? null
            : new StepResult.Requeue(
                TenantAccess.NotGranted,
                $"a name for the credential rotation of user {live.UserName} is reserved or belongs to another "
                    + "namespace; ask the cluster's owner to release it"
            );

    /// <summary>
    /// Gives each name its access. The status lists a name before Kafka gets anything for it, so that a later change or
    /// the deletion of the user finds the name even after a crash.
    /// </summary>
    /// <param name="isTransition">
    /// Whether a credential is replaced or revoked. The status then reports that, so that the Secret loop leaves the user
    /// alone and the planner does not mistake a half-finished rotation for drift.
    /// </param>
    public async Task WriteAsync(
        ChangeRun run,
        RotationAccess access,
        bool isTransition,
        CancellationToken cancellationToken
    )
    {
        var user = access.User;
        var recorded = user.Status?.Credentials ?? new CredentialsStatus();
        var names = RotationNames.Managed(user, recorded).Union(access.Granted).Union(access.Unlisted);
        // An earlier attempt may already report why the change waits.
        var mustReport = isTransition && !run.Resource.Live!.IsConditionTrue("Reconciling");
        if (mustReport || !access.Granted.IsSubsetOf(recorded.UserNames))
        {
            var health = new Health.Progressing("Progressing", $"updating the credentials of user {user.UserName}");
            await status.WriteAsync(
                run.Resource,
                live =>
                    UserStatus.Of(live, health, status.Now) with
                    {
                        Credentials = recorded with { UserNames = [.. names] },
                    },
                cancellationToken
            );
        }

        try
        {
            await histories.RevokeNamesAsync(user, names.Except(access.Granted), cancellationToken);
        }
        catch (KubernetesApiException denial) when (denial.IsRejection)
        {
            // The access ends on time. The status keeps the names, so the next attempt lists them.
            await WriteNamesAsync(run, access, names.Except(access.Granted), cancellationToken);
            throw;
        }

        await WriteNamesAsync(run, access, names, cancellationToken);
    }

    private async Task WriteNamesAsync(
        ChangeRun run,
        RotationAccess access,
        IEnumerable<string> names,
        CancellationToken cancellationToken
    )
    {
        var user = access.User;
        foreach (var name in names)
        {
            var views = await kafka.For(user.ClusterKey).DescribeUsersAsync(name, cancellationToken);
            var view = RetiredPasswords.AssumeIn(views.GetValueOrDefault(name, UserView.None), name, run);
            foreach (var effect in access.Plan(name, view))
            {
                await users.WriteAsync(user.ClusterKey, effect, cancellationToken);
                run.Record(effect);
            }
        }
    }
}
