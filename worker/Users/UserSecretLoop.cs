using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Users.Rotations;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Keeps user Secrets up to date with the addresses and CAs of their clusters, and renews expiring certificates. Each
/// worker reconciles a Secret once, and again when one of its inputs has changed, or when it is gone or has another
/// password. Users with a change in progress are left to that change.
/// </summary>
internal sealed class UserSecretLoop(
    IKubernetesApi kubernetes,
    DependentIndex dependents,
    WorkerAssignment assignment,
    UncachedObserver observer,
    TenantGuard tenants,
    ClientAccessReader accessReader,
    CredentialReconciler credentials,
    GracefulRotator rotator,
    PrivilegedNameGuard names,
    ReconciledSecrets reconciled,
    PasswordVerifier verifier,
    RotationRecords rotations,
    StatusWriter status,
    IOptions<CertificateOptions> options,
    TimeProvider time,
    ILogger<UserSecretLoop> logger
) : ControlLoop
{
    /// <summary>The worker may not list or watch Secrets, so each pass gets this many of a cluster by name.</summary>
    private const int ChecksPerPass = 100;

    private readonly MessageDeduplicator _failures = new(time);

    private readonly MessageDeduplicator _missingInputs = new(time);

    /// <summary>The users of a cluster share one read of its addresses and CAs, but have different owners.</summary>
    public override LoopSettings Settings { get; } =
        new("reconcile the user Secrets of", ResourceKinds.Clusters, ResourceKinds.ExternalClusters)
        {
            RunsOnEveryWorker = true,
            Interval = options.Value.Interval,
        };

    /// <summary>Includes a terminating cluster, because deletion protection can keep it running.</summary>
    public override bool Selects(KubeObject live, ObservedState observed) => true;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var owned = dependents
            .Of(item.Live.Key)
            .Where(key => key.Type == ResourceKinds.Users && assignment.Owns(ResourceKinds.ResourceOf(key)))
            .ToHashSet();
        reconciled.Retain(item.Resource, owned);
        verifier.Retain(item.Resource, owned);
        var users = owned.Order().Select(item.Observed.Find).OfType<KubeObject>().Where(IsSettled).ToList();
        if (users.Count > 0)
            await ReconcileAsync(item.Resource, users, cancellationToken);
        return LoopResult.Done;
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        reconciled.Retain(item.Resource, []);
        verifier.Retain(item.Resource, []);
        return Task.CompletedTask;
    }

    private async Task ReconcileAsync(ResourceKey cluster, List<KubeObject> users, CancellationToken cancellationToken)
    {
        var (access, wait) = await accessReader.ReadAsync(cluster, cancellationToken);
        if (wait is not null)
        {
            if (_missingInputs.IsNew(ResourceKinds.ObjectOf(cluster), wait.Message))
                logger.UserSecretsWaiting(cluster, wait.Message);
            return;
        }

        _missingInputs.Clear(ResourceKinds.ObjectOf(cluster));
        var clusters = users.Exists(user => user.Status.HasCertificate) ? names.ListCachedClusters() : [];
        var unknown = new UnknownCertificates();
        var byDue = users.ToLookup(user =>
            !reconciled.IsCurrent(user, access)
            || HasGracePeriodEnded(user)
            || verifier.IsDue(user.Key)
            || PrivilegedNameGuard.NeedsCheck(user, clusters)
        );
        var checks = reconciled.TakeOldest(byDue[false], ChecksPerPass).ToHashSet();
        await Loops.ForEachAsync(
            byDue[true].Concat(byDue[false].Where(checks.Contains)),
            user => TryReconcileAsync(ResourceKinds.ResourceOf(user.Key), async () =>
                {
                    if (!checks.Contains(user) || await HasLostCredentialAsync(user, cancellationToken))
                        await ReconcileAsync(user, access, unknown, cancellationToken);
                }),
            cancellationToken
        );
    }

    /// <summary>Returns whether the Secret is gone, or has another password than this worker has last seen.</summary>
    private async Task<bool> HasLostCredentialAsync(KubeObject user, CancellationToken cancellationToken)
    {
        var key = new ObjectKey(ResourceType.Secrets, user.Key.Namespace, user.Status.Secret!);
        return await kubernetes.GetAsync(key, cancellationToken) is not { } secret
            || verifier.KnowsOtherPassword(user.Key, secret);
    }

    private async Task ReconcileAsync(
        KubeObject user,
        ClientAccess access,
        UnknownCertificates unknown,
        CancellationToken cancellationToken
    )
    {
        if (ResourceJson.TryRead<KafkaUser>(user.Json) is null)
            return;
        // The cache may not reflect a change that was just applied. Its Secret would then be treated as lost, and its
        // status would be reverted.
        if (
            await observer.GetLiveAsync(ResourceKinds.ResourceOf(user.Key), cancellationToken) is not { } live
            || live.Uid != user.Uid
            || !IsSettled(live)
            || !await tenants.OwnsNameAsync(ResourceJson.Read<KafkaUser>(live.Json), cancellationToken)
        )
            return;
        using var writes = WriteScope.Begin(ResourceKinds.ResourceOf(live.Key));
        try
        {
            await RefreshAsync(live, access, unknown, cancellationToken);
        }
        catch (KubernetesApiException rejection) when (StallsUser(rejection.Reason))
        {
            // The reconciler requests a change for a stalled user, and that change repeats the check.
            var stalled = UserStatus.Of(live, new Health.Stalled(rejection.Reason, rejection.Message), status.Now);
            await status.WriteOrConflictAsync(live, stalled, cancellationToken);
        }
    }

    private async Task RefreshAsync(
        KubeObject live,
        ClientAccess access,
        UnknownCertificates unknown,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        CredentialInfo? credential = null;
        // Only a change issues a credential if the Secret is missing, belongs to another owner or has none.
        if (
            await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken) is { } secret
            && UserSecrets.IsOwnedBy(user, secret)
            && RotationSecrets.Read(user, secret) is { } stored
        )
        {
            await rotations.ReviewAsync(live, stored, access, cancellationToken);
            credential = CredentialsStatus.Read(live) is null
                ? await credentials.RefreshAsync(live, secret, stored, access, cancellationToken)
                : await rotator.RefreshAsync(live, secret, stored, access, unknown, cancellationToken);
        }

        var refreshed = UserStatus.Ready(live, live.Status.UserName!, credential, status.Now);
        // The manifest of an observed user was not applied, so the user may not be up to date.
        if (ExternalReasons.IsOnlyObserved(live))
        {
            var conditions = Conditions.Of(live).FindAll(condition => condition.Type != ReportedBlock.ConditionType);
            refreshed = refreshed with { Conditions = conditions };
        }

        // A rotation may have started since the read, and this status would hide its new name.
        await status.WriteOrConflictAsync(live, refreshed, cancellationToken);
        if (credential is not null)
            reconciled.Record(live, access, credential);
    }

    private static bool StallsUser(string? reason) =>
        reason
            is PrivilegedNameGuard.PrivilegedName
                or KafkaPasswords.PasswordOutdated
                or NewerCertificates.CertificateOutdated;

    /// <summary>Returns whether a grace period has ended and the status does not report that yet.</summary>
    private bool HasGracePeriodEnded(KubeObject user) =>
        CredentialsStatus.Read(user)?.Previous is { Expired: not true } previous
        && previous.ValidUntil <= time.GetUtcNow();

    /// <summary>
    /// Logs a failure and continues. A user that fails, possibly forever, must not block the renewal of
    /// other certificates.
    /// </summary>
    private async Task TryReconcileAsync(ResourceKey key, Func<Task> reconcile)
    {
        try
        {
            await reconcile();
            _failures.Clear(ResourceKinds.ObjectOf(key));
        }
        catch (Exception failure) when (failure is KubernetesApiException or ServerApiException)
        {
            if (_failures.IsNew(ResourceKinds.ObjectOf(key), failure.Message))
                logger.UserSecretReconcileFailed(failure, key);
        }
    }

    /// <summary>
    /// Returns whether the user has a managed credential, has no change in progress and is owned by this worker.
    /// </summary>
    private bool IsSettled(KubeObject user) =>
        !user.IsTerminating
        && user.Status.Secret is not null
        && user.At("spec", "authentication") is not null
        && user.IsStatusCurrent
        && UnconfirmedStatus.WasLastReady(user)
        && assignment.Owns(ResourceKinds.ResourceOf(user.Key));
}
