using System.Collections.Immutable;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Users.Rotations;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Kinds.Users.Rotations;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Reconciles a KafkaUser. It applies the resource, writes its Secret, and then sets its password, ACLs and quotas in
/// Kafka.
/// </summary>
internal sealed class UserController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    IKafkaAdminProvider kafka,
    StatusWriter status,
    ClientAccessReader accessReader,
    CredentialReconciler credentials,
    GracefulRotator rotator,
    ReconciledSecrets reconciled,
    UserWriter users,
    ExternalUserReconciler external
) : DependentController(resources, cache)
{
    public override string Kind => KafkaUser.KindName;

    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaUser)desired.Value).ClusterKey;

    public override Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        deleter.DeleteWithFinalizerAsync(
            run,
            cluster => kafka.For(cluster).DescribeClusterAsync(cancellationToken),
            cancellationToken
        );

    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => UserStatus.Of(live, health, status.Now), cancellationToken);

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        UserStatus.WithoutCluster(live, observed, now);

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var user = (KafkaUser)run.Desired.Value;
        if (user.ClusterKey.IsExternalCluster())
            return await external.ObserveAsync(run, cancellationToken);

        var admin = kafka.For(user.ClusterKey);
        var views = await admin.DescribeUsersAsync(user.UserName, cancellationToken);
        var ownView = views.GetValueOrDefault(user.UserName, UserView.None);
        views = views.SetItem(user.UserName, RetiredPasswords.AssumeIn(ownView, user.UserName, run));
        var names = RotationNames.Managed(user, CredentialsStatus.Read(run.Resource.Live));
        foreach (var name in names.Remove(user.UserName))
            views = views.SetItems(await admin.DescribeUsersAsync(name, cancellationToken));
        return run.Resource.ToObservedState().WithView(user.ClusterKey, WithoutLostPasswords(views, run));
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var user = (KafkaUser)run.Desired.Value;
        if (user.ClusterKey.IsExternalCluster())
            return await external.ReconcileAsync(run, observed, cancellationToken);
        if (run.Plan(observed) is not { } change)
            return run.Complete(observed);
        if (change.Blocked is { } blocked)
        {
            await ReportAsync(run, new Health.Stalled(blocked.Code, blocked.Explanation), cancellationToken);
            return new StepResult.Failed(blocked);
        }

        var (access, missingAccess) = await accessReader.ReadAsync(user.ClusterKey, cancellationToken);
        if (missingAccess is not null)
            return missingAccess;
        var live = run.Resource.Live!;
        var rotatesGracefully = RotationNames.AreUsedBy(user, CredentialsStatus.Read(live));
        var (credential, missingInput) = rotatesGracefully
            ? await rotator.ReconcileAsync(run, access, cancellationToken)
            : await credentials.ProvisionAsync(live, access, cancellationToken);
        if (missingInput is not null)
            return missingInput;
        if (!rotatesGracefully && !change.Effects.OfType<UserEffect.GiveCredential>().Any())
            PasswordRewrites.Record(run, user);
        // The rotator has already written to Kafka, because it must order those writes around the Secret.
        foreach (var effect in rotatesGracefully ? [] : change.Effects)
        {
            if (
                effect is UserEffect.GiveCredential
                || await users.WriteAsync(user.ClusterKey, effect, cancellationToken)
            )
                run.CompletedSteps.Add(effect.Describe());
        }

        await status.WriteAsync(
            run.Resource,
            current => UserStatus.Ready(current, user.UserName, credential, status.Now),
            cancellationToken
        );
        if (credential is not null)
            reconciled.Record(live, access, credential);
        return run.Complete(observed);
    }

    /// <summary>
    /// Returns the users without the passwords that the reconciler has found missing. It checks every broker, because a
    /// restart can make one lose them. The broker that responded here is usually another one, and setting the same
    /// password again is harmless.
    /// </summary>
    private static ImmutableSortedDictionary<string, UserView> WithoutLostPasswords(
        ImmutableSortedDictionary<string, UserView> views,
        ChangeRun run
    )
    {
        if (!run.Request.Deltas.Any(delta => delta is { Path: UserView.IterationsPath, Before: null }))
            return views;
        return views.SetItems(
            from user in views
            let repair = new UserEffect.GiveCredential(user.Key, ListenerAuthenticationType.ScramSha512)
            where run.Request.Effects.Any(requested => requested.Describes(repair))
            select KeyValuePair.Create(user.Key, user.Value with { Iterations = null })
        );
    }
}
