using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Creates faults for a Helm installation and one KafkaCluster. The same numbers select the same target, except
/// that the leader and the worker of the cluster can change.
/// </summary>
internal sealed class FaultFactory(
    EmptyCluster cluster,
    string kafkaNamespace,
    string kafkaCluster,
    Func<Task> pushHarmlessCommit
)
{
    /// <summary>The number of machines. Kafka nodes with higher ordinals come and go, so they are no targets.</summary>
    private const int Machines = 3;

    /// <param name="variant">Any number, which selects among the variants of the kind.</param>
    /// <param name="target">Any number, which selects among the machines and pods.</param>
    /// <param name="brokerVolume">The ID of the volume that the brokers have at the time of the fault.</param>
    public async Task<IFault> CreateAsync(FaultKind kind, int variant, int target, int brokerVolume)
    {
        var machine = new Machine(1 + (target % Machines));
        var broker = new PodName(kafkaNamespace, await SelectBrokerAsync(target)) { Volume = brokerVolume };
        return kind switch
        {
            FaultKind.PowerLoss => new PowerLoss(cluster, machine),
            FaultKind.FrozenProcess => new FrozenProcess(cluster, await SelectProcessAsync(variant)),
            FaultKind.NetworkPartition => (variant % 3) switch
            {
                0 => new NodePartition(cluster, machine),
                1 => new ApiServerPartition(cluster, machine),
                _ => new KafkaPartition(cluster, await SelectProcessAsync(variant / 3)),
            },
            FaultKind.ApiServerOutage => new ApiServerCrash(cluster),
            FaultKind.EtcdRestore => new EtcdRestore(cluster, bumpsRevision: variant % 2 == 0),
            FaultKind.FullBrokerDisk => new FullDisk(cluster, broker, pushHarmlessCommit),
            FaultKind.FullSpool => new FullDisk(cluster, await SelectWriterAsync(variant), pushHarmlessCommit),
            FaultKind.LostVolume => (variant % 3) switch
            {
                0 => new LostVolume(cluster, broker),
                1 => new LostVolume(cluster, await FindControllerAsync(target) ?? broker),
                _ => new LostVolume(cluster, await SelectProcessAsync(variant / 3)),
            },
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };
    }

    /// <summary>Returns the reconciler that holds the Lease.</summary>
    public Task<PodName> GetLeaderAsync() =>
        Eventually.GetAsync(
            async () =>
            {
                var leases = cluster.Kubernetes.CoordinationV1;
                var lease = await leases.ReadNamespacedLeaseAsync("gitopskafka-reconciler", HelmRelease.Namespace);
                return lease.Spec.HolderIdentity is { Length: > 0 } holder ? PodName.OfProduct(holder) : null;
            },
            "a reconciler to lead"
        );

    /// <summary>Selects the leader, or the worker that has last recorded a change of the cluster.</summary>
    private async Task<PodName> SelectProcessAsync(int variant)
    {
        if (variant % 2 == 0)
            return await GetLeaderAsync();
        var events = await cluster.Kubernetes.CoreV1.ListNamespacedEventAsync(
            kafkaNamespace,
            fieldSelector: $"involvedObject.kind=KafkaCluster,involvedObject.name={kafkaCluster}"
        );
        return events
            .Items.OrderBy(recorded => recorded.CreationTimestamp())
            .Select(recorded => PodName.OfProduct(recorded.ReportingInstance ?? ""))
            .Last(pod => pod.Name.StartsWith("gitopskafka-worker-", StringComparison.Ordinal));
    }

    /// <summary>An earlier fault may have moved the cluster to another worker, which only a new change reveals.</summary>
    private async Task<PodName> SelectWriterAsync(int variant)
    {
        await pushHarmlessCommit();
        await Task.Delay(TimeSpan.FromSeconds(5));
        return await SelectProcessAsync(variant);
    }

    /// <summary>With dedicated controllers, the third broker is in a pool.</summary>
    private async Task<string> SelectBrokerAsync(int target) =>
        target % Machines == 2 && await FindControllerAsync(target) is not null
            ? DesiredPlatform.PoolBroker
            : $"{kafkaCluster}-brokers-{target % Machines}";

    /// <returns>Null if the brokers are also the controllers.</returns>
    private async Task<PodName?> FindControllerAsync(int target)
    {
        var name = $"{kafkaCluster}-controllers";
        var sets = await cluster.Kubernetes.AppsV1.ListNamespacedStatefulSetAsync(kafkaNamespace);
        return sets.Items.Any(set => set.Name() == name)
            ? new PodName(kafkaNamespace, $"{name}-{target % Machines}")
            : null;
    }
}
