using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Worker.Users.Rotations;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Reconciles a KafkaUser. It applies the resource, writes its Secret, and then sets its password, ACLs and quotas in
/// Kafka.
/// </summary>
internal sealed class UserController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    StatusWriter status,
    ClientAccessReader accessReader,
    CredentialReconciler credentials,
    PredecessorSecrets predecessors,
    GracefulRotator rotator,
    CertificateNames certificateNames,
    UserOwnership ownership,
    TakeoverGuard takeovers,
    CredentialTypeGuard credentialTypes,
    BrokerPropagation propagation,
    ReconciledSecrets reconciled,
    UserWriter users,
    AclRevoker revoker,
    PolicyGuard guard,
    RotationRecords rotations,
    UserReader reader
) : ServerObjectController(KafkaUser.KindName, resources, cache, status)
{
    public override ChangeRun CreateRun(RunContext context, DesiredResource desired) => new UserRun(context, desired);

    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaUser)desired.Value).ClusterKey;

    public override Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        deleter.DeleteWithFinalizerAsync(
            run,
            cluster => kafka.For(cluster).DescribeClusterAsync(cancellationToken),
            cancellationToken
        );

    public override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        UserStatus.Of(live, health, now);

    protected override Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken) =>
        reader.ObserveAsync(run, (KafkaUser)run.Desired.Value, cancellationToken);

    protected override async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        // The cache may not show the last manifest yet, which has the type of the credential and the name of its Secret.
        var editsCredential =
            run.Request.Operation != ChangeOperation.Create
            && run.Request.Deltas.Any(delta => delta.Path.StartsWith("spec.authentication", StringComparison.Ordinal));
        if (
            run.Resource.IsAssumed
            && (editsCredential || (run.Resource.Live is not null && ResourceApplier.MustApply(run)))
        )
            run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
        if (await credentialTypes.CheckAsync(run, cancellationToken) is { } unapproved)
            return unapproved;
        if (await predecessors.CompleteRenameAsync(run, cancellationToken) is not { } name)
            return null;
        var health = new Health.Progressing("Progressing", $"replacing Secret {name}");
        await Status.WriteAsync(
            run.Resource,
            live => UserStatus.Of(live, health, Status.Now) with { Secret = name },
            cancellationToken
        );
        return null;
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (await guard.CheckAgainstServerAsync(run, observed, cancellationToken) is { } violation)
            return violation;

        var user = (KafkaUser)run.Desired.Value;
        var policy = ServerPolicy.Of(user.ClusterKey, observed);
        if (run.Plan(observed) is not { } change)
            return run.Complete(observed);
        if (change.Blocked is { } blocked)
            return await StallAsync(run, blocked, cancellationToken);

        if (policy.IsReadOnly)
        {
            // The status gets no user name, because that name marks the user as adopted.
            var message = $"user {user.UserName} is only observed; the Blocked condition reports any difference";
            await ReportAsync(run, new Health.Ready(ExternalReasons.Observed, message), cancellationToken);
            return run.Complete(observed);
        }

        try
        {
            var result = await WriteAsync((UserRun)run, change, observed, policy, cancellationToken);
            if (result is StepResult.Requeue && WaitForAuthorizer(user, change) is null)
                await revoker.RevokeAsync(run, change, cancellationToken);
            return result;
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            await revoker.RevokeAsync(run, change, cancellationToken);
            throw;
        }
    }

    private async Task<StepResult> WriteAsync(
        UserRun run,
        Change change,
        ObservedState observed,
        ServerPolicy policy,
        CancellationToken cancellationToken
    )
    {
        var user = (KafkaUser)run.Desired.Value;
        // The ACLs of a principal that others authenticate must not wait for any Secret.
        var (access, missingAccess) =
            policy.HasOtherOwners && user.Spec.Authentication is null
                ? new Awaited<ClientAccess>(new ClientAccess([], "", null))
                : await accessReader.ReadAsync(user.ClusterKey, cancellationToken);
        if (missingAccess is not null)
            return missingAccess;
        if (await takeovers.CheckAsync(run, change, observed, access, cancellationToken) is { } unapproved)
        {
            if (unapproved is Outcome.Failed failure)
                await ReportAsync(run, new Health.Stalled(failure.Reason, failure.Message), cancellationToken);
            return unapproved;
        }

        var live = run.Resource.Live!;
        var inKafka = await reader.ReadPasswordsAsync(run, observed, cancellationToken);
        // Everything but the rotation continues while that waits for its record.
        var unstarted = await rotations.BeginAsync(run, access, inKafka, cancellationToken);
        if (unstarted is StepResult.Replan)
            return unstarted;
        run.IsFirst |= live.Status.UserName is null;
        var rotatesGracefully = policy.HasManagedSecurity && await BeginAsync(run, observed, access, cancellationToken);
        var authorizer = WaitForAuthorizer(user, change);
        if (rotatesGracefully && authorizer is not null)
            return authorizer;
        var isGenerated = user.Spec.Authentication is { Password: null };
        if (isGenerated && !policy.HasManagedSecurity && propagation.AllowForLag(run, inKafka) is { } lag)
            return lag;
        var (credential, missingInput) = rotatesGracefully
            ? await rotator.ReconcileAsync(run, access, inKafka, cancellationToken)
            : await ProvisionAsync(run, change, observed, access, inKafka, cancellationToken);
        if (missingInput is not null)
            return missingInput;
        if (credential is { WasSetInKafka: true } && !change.Effects.Any(IsProvisioned))
            run.RecordRewrite(user.UserName);
        // The rotator has already written to Kafka, because it must order those writes around the Secret.
        foreach (var effect in rotatesGracefully ? [] : change.Effects)
        {
            if (effect is UserEffect.AlterAcls && authorizer is not null)
                return authorizer;
            if (IsProvisioned(effect) && unstarted is not null && credential is not { WasSetInKafka: true })
                continue;
            if (IsProvisioned(effect) || await users.WriteAsync(user.ClusterKey, effect, cancellationToken))
                run.RecordOnce(effect);
        }

        // A restored Secret may have a rotated certificate, whose name alone has the ACLs.
        var active = RotationNames.Rename(user, RotationNames.Active(user, credential?.Names));
        if (await WaitForFirstAclsAsync(active, run, policy, cancellationToken) is { } wait)
            return wait;
        if (
            isGenerated
            && policy.HasManagedSecurity
            && credential?.PasswordRevision is > 0 and { } revision
            && revision != live.Status.PasswordRevision
            && await propagation.WaitForRevisionAsync(active, revision, cancellationToken) is { } behind
        )
            return behind;
        // Only the status names the former Secret, so the deletion must precede its update.
        foreach (var former in change.Effects.OfType<UserEffect.DeleteSecret>())
        {
            if (await predecessors.DeleteFormerAsync(user, former.Secret, cancellationToken))
                run.RecordOnce(former);
        }

        if (run.Operation is null && credential is { Rotation: { } handled, Names: null or { Previous: null } })
            await rotations.RememberAsync(live, handled, run.IsFirst, cancellationToken);
        var problem = ScramCredentials.FindNameProblem(user) is { } invalidName
            ? $"the name of user {user.UserName} {invalidName}"
            : run.PasswordProblem;
        var health = problem is null ? null : new Health.Retrying(ScramCredentials.CredentialInvalid, problem);
        if (unstarted is StepResult.Requeue delay)
            health ??= new Health.Retrying(delay.Reason, delay.Message);
        await Status.WriteAsync(
            run.Resource,
            current =>
                UserStatus.Ready(current, user.UserName, credential, Status.Now, health) with
                {
                    // The Secret loop must not report this, because Kafka may not have the Secret's password yet.
                    PasswordRevision = credential?.PasswordRevision,
                },
            cancellationToken
        );
        if (credential is not null)
            reconciled.Record(live, access, credential);
        await rotations.CompleteAsync(run, credential, cancellationToken);
        // The retries read the password again, so that correcting its Secret is enough.
        return health is null ? run.Complete(observed) : new StepResult.Requeue(health.Reason, health.Message);
    }

    /// <inheritdoc cref="SecurityPhases.AwaitsOpenAcls"/>
    private StepResult.Requeue? WaitForAuthorizer(KafkaUser user, Change change) =>
        change.Effects.OfType<UserEffect.AlterAcls>().Any()
        && ServerPolicy.ForKindOf(user.ClusterKey).HasManagedSecurity
        && Cache.TryGet(ResourceKinds.ObjectOf(user.ClusterKey), out var cluster)
        && cluster is not null
        && ReadableClusters.Contains(cluster)
        && SecurityPhases.AwaitsOpenAcls(ReadableClusters.Read(cluster))
            ? new(ExternalReasons.WaitingForKafka, $"the ACLs wait until {user.ClusterKey} is permissive")
            {
                Progress = "authorizer",
            }
            : null;

    /// <summary>Prepares the writes for a user of a KafkaCluster.</summary>
    /// <returns>Whether the user needs the rotator, because it has or gets further names.</returns>
    private async Task<bool> BeginAsync(
        UserRun run,
        ObservedState observed,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var (user, live) = ((KafkaUser)run.Desired.Value, run.Resource.Live!);
        var view = observed.Users[user.ClusterKey].GetValueOrDefault(user.UserName, UserView.None);
        await certificateNames.RequireUnrevokedAsync(live, access, cancellationToken);
        await certificateNames.RecordFormerAsync(live, access, cancellationToken);
        await ownership.BeginAsync(run, view, cancellationToken);
        return RotationNames.AreUsedBy(user, CredentialsStatus.Read(live))
            || await certificateNames.NeedsSuffixAsync(run, view, access, cancellationToken);
    }

    /// <summary>
    /// An application starts when its new user is ready, and a single denial is fatal for a transactional producer. An
    /// external cluster may not permit the requests that check each broker.
    /// </summary>
    private async Task<StepResult.Requeue?> WaitForFirstAclsAsync(
        KafkaUser user,
        UserRun run,
        ServerPolicy policy,
        CancellationToken cancellationToken
    ) =>
        policy.HasManagedSecurity && run.IsFirst && user.Spec.Acls.Count > 0
            ? await propagation.WaitForAclsAsync(user, cancellationToken)
            : null;

    private async Task<Awaited<CredentialInfo?>> ProvisionAsync(
        UserRun run,
        Change change,
        ObservedState observed,
        ClientAccess access,
        KafkaPasswords inKafka,
        CancellationToken cancellationToken
    )
    {
        var user = (KafkaUser)run.Desired.Value;
        if (!ServerPolicy.Of(user.ClusterKey, observed).HasOtherOwners)
            return await credentials.ProvisionAsync(run, access, inKafka, cancellationToken);
        if (user.Spec.Authentication is null)
            return new(Value: null);
        var isAdopted = change.Effects.OfType<ExternalEffect.AdoptPassword>().Any();
        var view = observed.ViewsOf<UserListing>()[user.ClusterKey].ViewOf(user.UserName);
        if (!isAdopted && run.Resource.Live!.Status.Secret is null)
            await ClaimPasswordAsync(run, user, isNew: view == UserView.None, cancellationToken);

        // An iteration count that the manifest omits is left alone, like every other undeclared setting.
        return await credentials.ProvisionAsync(run, access, inKafka, cancellationToken, isAdopted, view.Iterations);
    }

    /// <summary>
    /// Records that the password belongs to this resource before it is set. After a crash or a rejected ACL, the next
    /// attempt would otherwise take it for someone else's.
    /// </summary>
    /// <param name="isNew">Whether Kafka lacks the user. An existing one is adopted only by a complete change.</param>
    private Task ClaimPasswordAsync(ChangeRun run, KafkaUser user, bool isNew, CancellationToken cancellationToken)
    {
        var health = new Health.Progressing("Progressing", $"setting the password of user {user.UserName}");
        return Status.WriteAsync(
            run.Resource,
            live =>
                UserStatus.Of(live, health, Status.Now) with
                {
                    UserName = isNew ? user.UserName : live.Status.UserName,
                    Secret = UserSecrets.KeyOf(user).Name,
                },
            cancellationToken
        );
    }

    private static bool IsProvisioned(Effect effect) =>
        effect is UserEffect.GiveCredential or ExternalEffect.AdoptPassword;
}
