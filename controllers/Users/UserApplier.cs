using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Reconciles a KafkaUser. It applies the resource, writes its Secret, and then sets its password, ACLs and quotas in
/// Kafka.
/// </summary>
internal sealed class UserApplier(
    UncachedObserver observer,
    ObjectWriter writer,
    StatusWriter status,
    ProgressDeadlineFactory deadlines,
    CredentialReconciler credentials,
    UserWriter users
) : KafkaResourceApplier(observer, writer, status, deadlines)
{
    public override string Kind => KafkaUser.KindName;

    protected override ResourceKey ParentOf(Resource resource) => ((KafkaUser)resource).ClusterKey;

    protected override async Task<Outcome?> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var user = (KafkaUser)run.Desired.Value;
        observed = await Observer.WithUserAsync(observed, user.ClusterKey, user.UserName, cancellationToken);
        var live = observed.Find(run.Desired.Manifest.Key);
        if (run.Plan(observed) is not { } change)
            return SuccessOutcome.For(run.Request.ChangeId, run.CompletedSteps, live);
        if (change.Blocked is { } blocked)
        {
            await ReportHealthAsync(
                run.Desired.Manifest.Key,
                new Health.Stalled(blocked.Code, blocked.Explanation),
                cancellationToken
            );
            return new Outcome.Failed(blocked.Code, blocked.Explanation, IsRetried: false);
        }

        var credential = await credentials.ProvisionAsync(live!, cancellationToken);
        foreach (var effect in change.Effects)
        {
            if (
                effect is UserEffect.GiveCredential
                || await users.WriteAsync(user.ClusterKey, effect, cancellationToken)
            )
                run.CompletedSteps.Add(effect.Describe());
        }

        await Status.WriteAsync(
            run.Desired.Manifest.Key,
            current => UserStatus.Ready(current, user.UserName, credential, Status.Now),
            cancellationToken
        );
        return SuccessOutcome.For(run.Request.ChangeId, run.CompletedSteps, live);
    }

    protected override Task ReportHealthAsync(ObjectKey key, Health health, CancellationToken cancellationToken) =>
        Status.WriteAsync(key, live => UserStatus.Of(live, health, Status.Now), cancellationToken);
}
