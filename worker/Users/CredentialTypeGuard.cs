using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Worker.Approvals;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Keeps a manifest with another authentication type from being applied without an approval. The access that it removes
/// ends nevertheless. Thread-safe.
/// </summary>
internal sealed class CredentialTypeGuard(UserReader reader, AclRevoker revoker, ApprovalGuard approvals)
{
    /// <returns>The failure of the change; null if its manifest may be applied.</returns>
    public async Task<Outcome.Failed?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (
            run.Resource.Live is not { } live
            || !ResourceApplier.MustApply(run)
            || CredentialTypes.FindChange(live, run.Desired) is not { } needed
            || run.IsApproved(needed.Result)
        )
            return null;

        // The report ends the retries, so it must follow the revocation.
        var user = (KafkaUser)run.Desired.Value;
        var observed = await run.Dependency.ProbeAsync(() => reader.ObserveAsync(run, user, cancellationToken));
        var current = ResourceJson.Read<KafkaUser>(live.Json);
        // The names of the current credential must keep the ACLs that both versions have.
        var restricted = user with
        {
            Metadata = user.Metadata with { Annotations = current.Metadata.Annotations },
            Spec = current.Spec with { Acls = user.Spec.Acls },
        };
        var change = Planner.PlanOne(run.Desired with { Value = restricted }, run.Request.Cause.ActiveCommit, observed);
        if (change?.Blocked is { } blocked)
            return new(blocked);
        if (change is not null)
            await revoker.RevokeAsync(run, change, cancellationToken);
        return await approvals.CheckAsync(run, needed, cancellationToken) is { } block ? new(block) : null;
    }
}
