using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Gating;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Kinds.Users.Rotations;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Removes the users that were deleted while their cluster was gone. The retained volumes of that cluster still have
/// their passwords and ACLs, so a record waits for the cluster to return. Thread-safe.
/// </summary>
internal sealed class PostponedRemovals(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    WatchCaches caches,
    OperationStore store,
    UserWriter users,
    ILogger<PostponedRemovals> logger
) : OperationHandler
{
    public override string Type => "user-removal";

    public override bool OutlivesResource => true;

    public override bool IsRequested(KafkaOperation record, KubeObject live) => false;

    /// <summary>Records the removal of each name of a user, unless no volume outlives its cluster.</summary>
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
        foreach (var name in names)
        {
            var record = Create(user, cluster, name);
            try
            {
                if (await kubernetes.GetAsync(record.Key, cancellationToken) is null)
                    await new TrackedOperation(store, record).SaveAsync(
                        record.Status.WithState(new Removal(keepsPassword)),
                        cancellationToken
                    );
            }
            catch (KubernetesApiException rejection) when (rejection.IsRejection)
            {
                // A terminating namespace accepts no record, and Kubernetes deletes its PVCs.
                logger.UserLeftInKafka(record.Resource, $"its removal cannot be recorded: {rejection.Message}");
            }
        }
    }

    public override async Task AdvanceAsync(
        TrackedOperation operation,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var (cluster, name) = (operation.Record.Parent, operation.Record.Spec.Target);
        if (cached.Find(ResourceKinds.ObjectOf(cluster)) is not { IsTerminating: false } server)
        {
            if (!await RetainsAccessAsync(cluster, cancellationToken))
                await operation.FinishAsync(OperationPhase.Withdrawn, $"{cluster} has no PVCs", cancellationToken);
            return;
        }

        // A successor replaces the password and the ACLs, but only once it has adopted the user.
        var successors = FindSuccessors(cluster, name, cached).ToList();
        if (successors.Exists(user => user.Status.UserName is not null))
        {
            await operation.FinishAsync(OperationPhase.Withdrawn, "the user is declared again", cancellationToken);
            return;
        }

        if (successors.Count > 0 || operation.Record.MissingApproval is not null)
            return;
        var facts = new GateFacts { SuspendedResource = Suspension.IsAnnotated(server) ? cluster : null };
        if (operation.Decide(EffectClass.Revocation, facts) is not null)
            return;

        try
        {
            using var writes = WriteScope.BeginOperation(operation.Record);
            var keepsPassword = operation.Status.ReadState<Removal>()?.KeepsPassword == true;
            await users.RemoveAsync(cluster, name, declared: null, keepsPassword, cancellationToken);
            await operation.FinishAsync(OperationPhase.Succeeded, message: null, cancellationToken);
        }
        catch (ServerApiException failure)
        {
            await operation.ReportAsync(failure.Reason ?? "KafkaUnreachable", failure.Message, cancellationToken);
        }
    }

    private static IEnumerable<KubeObject> FindSuccessors(ResourceKey cluster, string name, ObservedState cached) =>
        cached
            .OfType(ResourceKinds.Users)
            .Values.Where(live =>
                !live.IsTerminating
                && Declarations.ReadServerObject(live) is KafkaUser user
                && user.ClusterKey == cluster
                && RotationNames.Managed(user, user.Status?.Credentials).Contains(name)
            );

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

    private KafkaOperation Create(KubeObject user, ResourceKey cluster, string name) =>
        new()
        {
            Spec = new KafkaOperationSpec
            {
                Type = Type,
                Server = cluster.Name,
                Target = name,
                Request = user.Uid,
                Description = $"remove user {name} from {cluster}",
                Resource = $"{ResourceKinds.ResourceOf(user.Key)}",
                Parent = $"{cluster}",
                Cause = "automatic",
                RequestedBy = "its resource was deleted while the cluster was gone",
            },
            Status = new KafkaOperationStatus
            {
                ApprovalReason = ConfirmedDeletions.IsAwaited(user) ? "Git may still have contained the user" : null,
                Reason = "ClusterNotFound",
                Message =
                    $"the retained PVCs of {cluster} still grant the user access; the worker removes the user when "
                    + "the cluster returns, unless you delete those PVCs",
            },
        };

    private sealed record Removal(bool KeepsPassword);
}
