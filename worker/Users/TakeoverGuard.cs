using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Worker.Approvals;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Requires an approval before a user takes over a principal. Unlike the planner, it can read the Secrets that show that
/// the principal already is the user's, as after a crash or the return of a cluster. Thread-safe.
/// </summary>
internal sealed class TakeoverGuard(
    UserOwnership ownership,
    IdentityGuard identities,
    CredentialReconciler credentials,
    PasswordVerifier verifier,
    AclRevoker revoker,
    ApprovalGuard approvals
)
{
    /// <returns>The result of the step; null if the change may write to Kafka.</returns>
    public async Task<StepResult?> CheckAsync(
        UserRun run,
        Change change,
        ObservedState observed,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(run.Resource.Live!.Json);
        var applied = user.Status;
        if (!UserTakeovers.Find(user, applied, observed).Any())
            return null;
        if (applied?.UserName is null)
        {
            if (await IsOwnAsync(run, user, cancellationToken))
                return null;
            var others = Declarations.FindOthers(user, await identities.ObserveAsync(user, cancellationToken));
            var predecessor = others.Cast<KafkaUser>().FirstOrDefault(other => other.Status?.UserName is not null);
            applied = predecessor?.Status ?? applied;
        }

        var keepsPassword =
            change.Effects.OfType<ExternalEffect.AdoptPassword>().Any()
            || await ownership.HasWrittenAsync(user, cancellationToken);
        var hazards = UserTakeovers.Find(user, applied, observed, keepsPassword).ToList();
        if (hazards.Count > 0 && !keepsPassword && user.Spec.Authentication?.Password is not null)
        {
            var (provided, wait) = await credentials.ResolveCredentialAsync(run, user, null, access, cancellationToken);
            if (wait is not null)
                return wait;
            if (
                provided is UserCredential.WithPassword { Password: var password }
                && await verifier.IsAcceptedAsync(user, password, access, cancellationToken)
            )
                hazards = [.. UserTakeovers.Find(user, applied, observed, keepsPassword: true)];
        }

        if (NeededApproval.ForUpdate(hazards, run.Desired) is not { } needed || run.IsApproved(needed.Result))
            return null;

        // The report ends the retries, so it must follow the revocation.
        await revoker.RevokeAsync(run, change, cancellationToken);
        return await approvals.CheckAsync(run, needed, cancellationToken) is { } block
            ? new Outcome.Failed(block)
            : null;
    }

    private async Task<bool> IsOwnAsync(ChangeRun run, KafkaUser user, CancellationToken cancellationToken) =>
        !ServerPolicy.ForKindOf(user.ClusterKey).HasOtherOwners
        && (
            run.Request.Deltas.Any(delta => delta.Path == UserTakeovers.InheritedNamePath)
            || await ownership.OwnsAsync(run.Resource.Live!, user, cancellationToken)
        );
}
