using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Users;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Kinds.Users.Rendering;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>The steps of <see cref="UserController"/> for a user of an external cluster. Thread-safe.</summary>
internal sealed class ExternalUserReconciler(
    ExternalClusterReader clusters,
    IKafkaAdminProvider kafka,
    ClientAccessReader accessReader,
    CredentialReconciler credentials,
    UserWriter users,
    StatusWriter status
)
{
    /// <summary>Queries Kafka first, so that a failure names its own cause instead of the cluster's status.</summary>
    public async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var user = (KafkaUser)run.Desired.Value;
        var admin = kafka.For(user.ClusterKey);
        var listing = await admin.ListUsersAsync(user.UserName, cancellationToken);
        var observed = await clusters.ObserveAsync(run, user.ClusterKey, cancellationToken);
        var cluster = observed.FindExternalCluster(user.ClusterKey)!;
        if (cluster.ChecksLockout())
        {
            foreach (var name in cluster.OwnUsers().Append(AclBinding.Wildcard))
            {
                var own = await admin.ListUsersAsync(name, cancellationToken);
                listing = listing with { Users = listing.Users.SetItems(own.Users) };
            }
        }

        return observed.WithView(user.ClusterKey, listing);
    }

    public async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var user = (KafkaUser)run.Desired.Value;
        if (run.Plan(observed) is not { } change)
            return run.Complete(observed);
        if (change.Blocked is { } blocked)
        {
            await ReportAsync(run, new Health.Stalled(blocked.Code, blocked.Explanation), cancellationToken);
            return new StepResult.Failed(blocked);
        }

        if (observed.FindExternalCluster(user.ClusterKey)!.Spec.Mode == ManagementMode.Observe)
        {
            // The status gets no user name, because that name marks the user as adopted.
            var message = $"user {user.UserName} is only observed; the Blocked condition reports any difference";
            await ReportAsync(run, new Health.Ready(ExternalReasons.Observed, message), cancellationToken);
            return run.Complete(observed);
        }

        var (credential, missingInput) = await ProvisionAsync(run, user, change, observed, cancellationToken);
        if (missingInput is not null)
            return missingInput;

        if (!change.Effects.Any(effect => effect is UserEffect.GiveCredential or ExternalEffect.AdoptPassword))
            PasswordRewrites.Record(run, user);
        foreach (var effect in change.Effects)
        {
            if (
                effect is UserEffect.GiveCredential or ExternalEffect.AdoptPassword
                || await users.WriteAsync(user.ClusterKey, effect, cancellationToken)
            )
                run.RecordOnce(effect);
        }

        await status.WriteAsync(
            run.Resource,
            live => UserStatus.Ready(live, user.UserName, credential, status.Now),
            cancellationToken
        );
        return run.Complete(observed);
    }

    private async Task<Awaited<CredentialInfo?>> ProvisionAsync(
        ChangeRun run,
        KafkaUser user,
        Change change,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (user.Spec.Authentication is null)
            return new(Value: null);

        var (access, missingAccess) = await accessReader.ReadAsync(user.ClusterKey, cancellationToken);
        if (missingAccess is not null)
            return missingAccess;

        var isAdopted = change.Effects.OfType<ExternalEffect.AdoptPassword>().Any();
        if (!isAdopted && run.Resource.Live!.At("status", "secret") is null)
            await ClaimPasswordAsync(run, user, cancellationToken);

        // An iteration count that the manifest omits is left alone, like every other undeclared setting.
        var iterations = observed.ViewsOf<UserListing>()[user.ClusterKey].ViewOf(user.UserName).Iterations;
        return await credentials.ProvisionAsync(run.Resource.Live!, access, cancellationToken, isAdopted, iterations);
    }

    /// <summary>
    /// Records that the password belongs to this resource before it is set. After a crash or a rejected ACL, the next
    /// attempt would otherwise take it for someone else's.
    /// </summary>
    private Task ClaimPasswordAsync(ChangeRun run, KafkaUser user, CancellationToken cancellationToken)
    {
        var health = new Health.Progressing("Progressing", $"setting the password of user {user.UserName}");
        return status.WriteAsync(
            run.Resource,
            live =>
                UserStatus.Of(live, health, status.Now) with
                {
                    UserName = user.UserName,
                    Secret = UserSecrets.KeyOf(user).Name,
                },
            cancellationToken
        );
    }

    private Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => UserStatus.Of(live, health, status.Now), cancellationToken);
}
