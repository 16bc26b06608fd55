using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.Kafka.Connections;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Connections;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Reads external clusters from the API server, because a cache could still allow what the resource now forbids.
/// Concurrent callers share the reads. Thread-safe.
/// </summary>
internal sealed class ExternalClusterReader(IKubernetesApi kubernetes, IOptions<KafkaAdminOptions> options)
{
    private readonly CoalescedReads<ResourceKey, KubeObject?> _reads = new();
    private readonly ConnectionResolver _connections = new(kubernetes, options.Value);

    /// <returns>Null if the cluster does not exist or cannot be parsed.</returns>
    public async Task<ExternalKafkaCluster?> FindAsync(ResourceKey key, CancellationToken cancellationToken) =>
        await GetLiveAsync(key, cancellationToken) is { } live
            ? ResourceJson.TryRead<ExternalKafkaCluster>(live.Json)
            : null;

    /// <summary>Returns the resource of a change together with its cluster.</summary>
    /// <exception cref="KafkaAdminException">
    /// The status of the cluster lacks the pinned ID or the principals for its current spec, which the plan needs.
    /// </exception>
    public async Task<ObservedState> ObserveAsync(ChangeRun run, ResourceKey key, CancellationToken cancellationToken)
    {
        if (
            await GetLiveAsync(key, cancellationToken) is not { } live
            || ResourceJson.TryRead<ExternalKafkaCluster>(live.Json)?.Status is not { ClusterId: not null } status
            || status.ObservedGeneration != live.Generation
            || !live.IsConditionTrue("Ready")
        )
        {
            throw new KafkaAdminException(isRejection: false, $"waiting for {key} to be Ready")
            {
                Reason = ExternalReasons.WaitingForCluster,
            };
        }

        var observed = run.Resource.ToObservedState();
        return observed with
        {
            Objects = observed.Objects.SetItems(UncachedObserver.ToObservedState(live.Key, live).Objects),
        };
    }

    /// <exception cref="KafkaAdminException">A Secret does not exist or cannot be used.</exception>
    public Task<ResolvedConnection> ResolveAsync(ExternalKafkaCluster cluster, CancellationToken cancellationToken) =>
        _connections.ResolveAsync(cluster.Metadata.Namespace, cluster.Spec.Connection, cancellationToken);

    /// <summary>Returns how the users of the cluster connect, or the reason to wait.</summary>
    public async Task<Awaited<ClientAccess>> ReadAccessAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        if (await FindAsync(key, cancellationToken) is not { } cluster)
        {
            var waiting = MissingParent.Waiting(key);
            return new StepResult.Requeue(waiting.Reason, waiting.Message);
        }

        try
        {
            return new(ExternalClientAccess.Of(await ResolveAsync(cluster, cancellationToken)));
        }
        catch (KafkaAdminException failure)
        {
            return new StepResult.Requeue(ExternalReasons.Of(failure), failure.Message);
        }
    }

    private Task<KubeObject?> GetLiveAsync(ResourceKey key, CancellationToken cancellationToken) =>
        _reads.ReadAsync(
            key,
            () => kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken),
            cancellationToken
        );
}
