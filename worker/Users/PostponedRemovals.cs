using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Removes the users that were released with their cluster, or deleted while it was gone. The retained volumes of that
/// cluster still have their passwords and ACLs, so a record waits for the cluster to return. A user that returns too
/// keeps its credential. Thread-safe.
/// </summary>
internal sealed class PostponedRemovals(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    WatchCaches caches,
    OperationRecorder recorder,
    IKafkaAdminProvider kafka,
    UserWriter users,
    UserHistories histories,
    TimeProvider time,
    ILogger<PostponedRemovals> logger
) : ControlLoop
{
    /// <summary>
    /// A cluster is deleted after its dependents. If it still runs this long after a release, a later commit has
    /// probably restored it without the user.
    /// </summary>
    private static readonly TimeSpan DeletionTimeout = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10);

    public override LoopSettings Settings { get; } = new("continue", ResourceType.KafkaOperations);

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.At("spec")?.Text("type") == UserOperations.Removal.Name
        && KafkaOperation.Read(live) is { IsFinished: false, Spec.Parameters: not null };

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    /// <summary>
    /// Records the removal of each name of a user and retains its Secret, unless no volume outlives its cluster.
    /// </summary>
    public async Task RecordAsync(
        KubeObject user,
        ResourceKey cluster,
        IEnumerable<string> names,
        bool keepsPassword,
        CancellationToken cancellationToken
    )
    {
        if (
            !caches.Of(ResourceKinds.ObjectOf(cluster).Type).Scope.Covers(cluster.Namespace)
            || !await RetainsAccessAsync(cluster, cancellationToken)
        )
            return;
        var server = await observer.GetLiveAsync(cluster, cancellationToken);
        var retainsVolumes = server is null || ResourceKinds.Get(cluster.Kind).Deletion.RetainsAccess(server);
        var removal = new PostponedRemoval
        {
            KeepsPassword = keepsPassword,
            UserName = user.Status.UserName,
            HadCertificate = user.WasIssuedCertificate,
            Secret = retainsVolumes ? user.Status.Secret : null,
            ClusterUid = server?.Uid,
            Deadline = server is null ? null : time.GetUtcNow() + DeletionTimeout,
        };
        var origin = RequestOrigin.Automatic(
            ConfirmedDeletions.IsReleased(user)
                ? "its resource was removed together with the cluster"
                : "its resource was deleted while the cluster was gone"
        );
        foreach (var name in names)
        {
            var request = RequestOf(user, cluster, name, removal);
            try
            {
                // A repeated finalization must not bring back a removal that has been withdrawn.
                if (await recorder.ReadLatestAsync(request, cancellationToken) is null)
                    await recorder.OpenAsync(request, origin, changeId: null, cancellationToken);
            }
            catch (KubernetesApiException rejection) when (rejection.IsRejection)
            {
                // A terminating namespace accepts no record, and Kubernetes deletes its PVCs.
                logger.UserLeftInKafka(request.Resource, $"its removal cannot be recorded: {rejection.Message}");
                return;
            }
        }

        if (
            await FindSecretAsync(user.Key.Namespace, removal, cancellationToken) is { } secret
            && secret.IsOwnedBy(user.Uid)
        )
            await kubernetes.ApplyAsync(
                RetainedSecrets.Retain(secret, user.Key.Name),
                ObjectWriter.Options,
                cancellationToken
            );
    }

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        // The finalizer that has just created a record has yet to retain the Secret.
        var record = KafkaOperation.Read(item.Live)!;
        var isRecent = time.GetUtcNow() - record.Status.UpdatedAt < CheckInterval;
        if (!isRecent && record is not { IsWaiting: true, IsCancelRequested: true })
            await ContinueAsync(recorder.Track(record), item.Observed, cancellationToken);
        return LoopResult.After(CheckInterval);
    }

    private async Task ContinueAsync(
        TrackedOperation operation,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var (cluster, name) = (operation.Record.Parent, operation.Record.Spec.Target);
        var removal = UserOperations.Removal.ParametersOf(operation.Record);
        if (cached.Find(ResourceKinds.ObjectOf(cluster)) is not { IsTerminating: false } server)
        {
            if (!await RetainsAccessAsync(cluster, cancellationToken))
                await WithdrawAsync($"{cluster} has no PVCs");
            else if (operation.Record.MissingApproval is null)
                await operation.ReportAsync("ClusterNotFound", DescribeWait(cluster), cancellationToken);
            return;
        }

        // A successor replaces the password and the ACLs, but only once it has adopted the user. Until then, its status
        // does not list the further names that it finds in the retained Secret.
        var successors = FindUsers(cluster, cached)
            .Where(user => user.UserName == removal.UserName || Manages(user))
            .ToList();
        if (successors.Exists(user => user.Status?.UserName is not null && Manages(user)))
        {
            await WithdrawAsync("the user is declared again");
            return;
        }

        if (successors.Exists(user => user.Status?.UserName is null) || operation.Record.MissingApproval is not null)
            return;
        if (server.Uid == removal.ClusterUid && time.GetUtcNow() < removal.Deadline)
            return;

        try
        {
            // The removal can be canceled for as long as Kafka does not respond.
            if (operation.Record.IsWaiting)
            {
                await kafka.For(cluster).DescribeUsersAsync(name, cancellationToken);
                await operation.MarkRunningAsync(state: null, cancellationToken);
            }

            using (WriteScope.BeginOperation(operation.Record))
                await users.RemoveAsync(cluster, name, declared: null, removal.KeepsPassword, cancellationToken);
            if (successors.Count == 0 && !removal.KeepsPassword)
                await RecordRevocationAsync(operation.Record, removal, cancellationToken);
            await FinishAsync(OperationPhase.Succeeded, message: null);
        }
        catch (ServerApiException failure)
        {
            await operation.ReportAsync(failure.Reason ?? "KafkaUnreachable", failure.Message, cancellationToken);
        }

        bool Manages(KafkaUser user) => RotationNames.Managed(user, user.Status?.Credentials).Contains(name);

        // The result Withdrawn claims that Kafka has received nothing.
        Task WithdrawAsync(string cause) =>
            operation.Record.IsWaiting
                ? FinishAsync(OperationPhase.Withdrawn, cause)
                : FinishAsync(OperationPhase.Unconfirmed, $"{cause}, but Kafka may have applied the removal");

        async Task FinishAsync(OperationPhase result, string? message)
        {
            // A resource that has returned may not have written its Secret yet.
            if (
                !FindUsers(cluster, cached)
                    .Any(user => user.Key == operation.Record.Resource && StoresCredentialIn(user, removal.Secret))
            )
                await DeleteSecretAsync(operation.Record, removal, cancellationToken);
            await operation.FinishAsync(result, message, cancellationToken);
        }
    }

    private static bool StoresCredentialIn(KafkaUser user, string? secret) =>
        user.Spec.Authentication is not null && UserSecrets.KeyOf(user).Name == secret;

    private static IEnumerable<KafkaUser> FindUsers(ResourceKey cluster, ObservedState cached) =>
        cached
            .OfType(ResourceKinds.Users)
            .Values.Where(live => !live.IsTerminating)
            .Select(Declarations.ReadServerObject)
            .OfType<KafkaUser>()
            .Where(user => user.ClusterKey == cluster);

    /// <summary>The CA has stayed, so a later user with the same name must not give the old credential its access.</summary>
    private async Task RecordRevocationAsync(
        KafkaOperation record,
        PostponedRemoval removal,
        CancellationToken cancellationToken
    )
    {
        var user = new KafkaUser
        {
            Kind = KafkaUser.KindName,
            Metadata = new() { Name = record.Resource.Name, Namespace = record.Resource.Namespace },
            Spec = new()
            {
                ClusterRef = new() { Name = record.Parent.Name, Namespace = record.Parent.Namespace },
                UserName = removal.UserName ?? record.Spec.Target,
            },
        };
        if (removal.HadCertificate || (await histories.ReadAsync(user, cancellationToken)).HasFormerCertificate)
            await histories.RevokeNamesAsync(user, [record.Spec.Target], cancellationToken);
        if (removal.Secret is not null)
            await histories.UpdateAsync(user, history => history.WithoutGenerated(), cancellationToken);
    }

    /// <summary>Deletes the retained Secret, unless its resource has returned and owns it again.</summary>
    private async Task DeleteSecretAsync(
        KafkaOperation record,
        PostponedRemoval removal,
        CancellationToken cancellationToken
    )
    {
        if (
            await FindSecretAsync(record.Resource.Namespace, removal, cancellationToken) is not { } secret
            || RetainedSecrets.FormerOwnerOf(secret) != record.Resource.Name
        )
            return;
        using var writes = WriteScope.BeginOperation(record);
        await kubernetes.DeleteAsync(secret.Key, secret.Uid, cancellationToken);
    }

    private async Task<KubeObject?> FindSecretAsync(
        string @namespace,
        PostponedRemoval removal,
        CancellationToken cancellationToken
    ) =>
        removal.Secret is { } name
            ? await kubernetes.GetAsync(new ObjectKey(ResourceType.Secrets, @namespace, name), cancellationToken)
            : null;

    private async Task<bool> RetainsAccessAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (await observer.GetLiveAsync(cluster, cancellationToken) is { } live)
            return !live.IsTerminating || ResourceKinds.Get(cluster.Kind).Deletion.RetainsAccess(live);
        var claims = await kubernetes.ListAsync(
            ResourceType.PersistentVolumeClaims,
            cluster.Namespace,
            $"{MetadataKeys.Cluster}={cluster.Name}",
            cancellationToken
        );
        return claims.Items.Any(claim => !claim.IsTerminating);
    }

    private static string DescribeWait(ResourceKey cluster) =>
        $"the retained PVCs of {cluster} still grant the user access; the worker removes the user if "
        + "the cluster runs without its KafkaUser, unless you delete those PVCs";

    private static OperationRequest RequestOf(
        KubeObject user,
        ResourceKey cluster,
        string name,
        PostponedRemoval removal
    ) =>
        new(UserOperations.Removal, ResourceKinds.ResourceOf(user.Key), cluster, name, user.Uid)
        {
            Description = $"remove user {name} from {cluster}",
            Server = cluster.Name,
            Parameters = removal,
            // The resource is gone, so nothing can edit the request.
            Hash = "",
            ApprovalReason = ConfirmedDeletions.IsAwaited(user) ? "Git may still have contained the user" : null,
        };
}
