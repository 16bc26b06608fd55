using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Scaling;

/// <summary>Plans the replica moves for a change in the number of brokers or for a requested rebalance. Pure.</summary>
internal static class PartitionMovePlanning
{
    /// <summary>
    /// The reason of the blocked change while a broker that is being removed has replicas that no other broker can
    /// take.
    /// </summary>
    public const string Code = "BrokersCannotBeDrained";

    private const int MaxListedTopics = 5;

    /// <summary>
    /// Plans the moves from the placement that Kafka reports. If only the topics were observed, the placement is
    /// approximated from them.
    /// </summary>
    /// <param name="view">The placement; null if it was not queried.</param>
    /// <param name="policy">The policy of an automatic rebalance; null for other moves.</param>
    /// <param name="scaling">The scaling whose request this is. Only its next part is planned.</param>
    public static ClusterEffect.MovePartitions Of(
        BalanceRequest request,
        KafkaCluster cluster,
        KafkaPlacementView? view,
        ObservedState observed,
        AutoRebalancePolicy? policy = null,
        BrokerScaling? scaling = null
    )
    {
        var topics = view is null
            ? observed.ViewsOf<ImmutableSortedDictionary<string, TopicView>>().GetValueOrDefault(cluster.Key)
            : null;
        var placement =
            view is not null ? (policy is null ? PlacementReader.Read(view) : PlacementReader.ReadCautiously(view))
            : topics is not null ? Of(topics, cluster, observed)
            : null;
        ImmutableSortedSet<int> unavailable =
        [
            .. cluster
                .BrokerIds()
                .Except(request.Drain)
                .Except(placement?.Brokers.Select(broker => broker.Id) ?? [])
                .Except(FindDrainedLostBrokers(cluster, view, observed).Except(request.Fill)),
        ];
        var effect = new ClusterEffect.MovePartitions(request, null)
        {
            Scaling = scaling,
            UnavailableBrokers = unavailable,
            IsDraining = view?.Reassignments.Any(move => move.Removing.Any(request.Drain.Contains)) == true,
            IsDrained =
                view is not null
                && !HasReplicasOn(view, request.Drain)
                && ReportEmptyLogDirs(view, request.Drain, cluster, observed),
        };
        if (placement is null)
            return effect;
        // Include the brokers that have not started yet or are briefly unavailable. Otherwise some topics would appear
        // to have too few brokers.
        var withAllBrokers = placement with
        {
            Brokers = unavailable.Aggregate(placement.Brokers, (brokers, id) =>
                brokers.Add(
                    new PlacementBroker(id, SmallestRack(brokers))
                    {
                        Capacity = CapacityInNewPool(id, cluster, observed),
                    }
                )
            ),
        };
        var tolerance = policy is null ? BalanceTolerance.Default : AutoRebalance.TargetOf(policy, placement);
        var isMovingVolumes = policy is not null && view is { Reassignments.IsEmpty: true, IsMoving: true };
        var nextRequest = scaling is null ? request : scaling.NextRequest;
        var plan =
            nextRequest is null || isMovingVolumes
                ? new MovePlan([], [])
                : Balancer.Plan(withAllBrokers, nextRequest, tolerance);
        var omitsPartitions = placement.Partitions.Length < topics?.Values.Sum(topic => topic.Partitions.Length);
        if (omitsPartitions && plan is { IsEmpty: true, Blocked.IsEmpty: true })
            return effect;
        return effect with
        {
            Plan = plan,
            IsEstimate = omitsPartitions,
            AssumedRacks = withAllBrokers
                .Brokers.Where(broker => broker.Rack is not null && unavailable.Contains(broker.Id))
                .ToImmutableSortedDictionary(broker => broker.Id, broker => broker.Rack!),
            // The directories of a removed volume must stay empty.
            VolumePlans =
                policy is null || view is null || !cluster.Layout.Volumes.IsEmpty
                    ? null
                    : AutoRebalance.PlanVolumes(policy, view),
            CannotDrain =
                plan.IsEmpty && placement.Partitions.Any(partition => partition.Replicas.Any(request.Drain.Contains)),
        };
    }

    /// <summary>
    /// Removes the moves of the topics that the same plan deletes, which includes a disabled canary. The replicas that
    /// it adds or removes make the moves an estimate, because the changes of a plan have no order.
    /// </summary>
    public static Change WithTopicsOf(Plan plan, Change change)
    {
        if (
            change.Desired?.Value is not KafkaCluster cluster
            || !change.Effects.Any(effect => effect is ClusterEffect.MovePartitions)
        )
            return change;
        var dependents = plan.Changes.Where(other => other.Blocked is null && other.Parent == cluster.Key).ToList();
        var deleted = dependents
            .Where(other => other.Operation == ChangeOperation.Delete)
            .SelectMany(other => other.Effects.OfType<ITopicDeletionEffect>())
            .Select(deletion => deletion.Topic)
            .Concat(cluster.Canary() is null ? [CanaryTopic.Name] : [])
            .ToHashSet(StringComparer.Ordinal);
        var changesReplicas = dependents.Exists(other =>
            ResourceKinds.Get(other.Key.Kind).Deletion.Destroys == DestructibleType.Topic
            && (
                other.Operation == ChangeOperation.Create
                || other.Deltas.Any(delta => delta.Path is "spec.partitions" or "spec.replicationFactor")
            )
        );
        return change with { Effects = [.. change.Effects.Select(Filter)] };

        Effect Filter(Effect effect) =>
            effect is ClusterEffect.MovePartitions { Plan: { } moves } planned
                ? planned with
                {
                    Plan = moves with { Moves = moves.Moves.RemoveAll(move => deleted.Contains(move.Topic)) },
                    IsEstimate = planned.IsEstimate || changesReplicas,
                }
                : effect;
    }

    /// <summary>Blocks all moves while any topic prevents a broker from being drained.</summary>
    public static BlockReason? CheckDrainable(ClusterEffect.MovePartitions moves)
    {
        if (moves is not { CannotDrain: true, Plan.Blocked: var blocked })
            return null;
        var topicList = Print.Clauses(blocked, MaxListedTopics);
        return new BlockReason(
            Code,
            $"{ScalingText.DescribeBrokers(moves.Request.Drain)} cannot be removed, because no other broker "
                + $"can take the replicas: {topicList}; keep the brokers, expand the volumes of the other brokers, "
                + "or lower the replication factor of these topics"
        );
    }

    /// <summary>Returns the brokers whose machines are lost and that have no replicas. No move needs them.</summary>
    private static IEnumerable<int> FindDrainedLostBrokers(
        KafkaCluster cluster,
        KafkaPlacementView? view,
        ObservedState observed
    ) => view is null ? [] : ClusterNodes.Of(cluster, observed).LostBrokers.Where(id => !HasReplicasOn(view, [id]));

    private static bool HasReplicasOn(KafkaPlacementView view, ImmutableSortedSet<int> brokers) =>
        view.Partitions.Any(partition => partition.Replicas.Any(brokers.Contains))
        || view.Reassignments.Any(move => move.Replicas.Any(brokers.Contains));

    /// <summary>
    /// Returns whether each ready broker that is being removed reports empty log directories. Metadata alone is not
    /// enough, because a broker that is cut off from the controllers reports a stale placement.
    /// </summary>
    private static bool ReportEmptyLogDirs(
        KafkaPlacementView view,
        ImmutableSortedSet<int> leaving,
        KafkaCluster cluster,
        ObservedState observed
    )
    {
        var ready =
            from role in new ClusterIdentity(cluster, "").BrokerRoles
            from pod in PodView.FindByRole(role, observed)
            where pod.IsReady
            select role.IdOffset + pod.Ordinal;
        return ready
            .Where(leaving.Contains)
            .All(id => view.FindLogDirs(id)?.All(directory => directory.Replicas.IsEmpty) == true);
    }

    /// <summary>
    /// Returns the rack with the fewest brokers. Kubernetes spreads brokers over the racks, so it places the next
    /// broker there.
    /// </summary>
    /// <returns>Null if there are no racks.</returns>
    private static string? SmallestRack(ImmutableArray<PlacementBroker> brokers) =>
        brokers
            .GroupBy(broker => broker.Rack, StringComparer.Ordinal)
            .OrderBy(rack => rack.Count())
            .ThenBy(rack => rack.Key, StringComparer.Ordinal)
            .FirstOrDefault()
            ?.Key;

    /// <summary>
    /// Omits the partitions that may be moving, because Kafka then lists both their old and their new replicas. Such a
    /// partition has a replica that lags on a running broker, or on any broker during a scaling.
    /// </summary>
    private static Placement Of(
        ImmutableSortedDictionary<string, TopicView> topics,
        KafkaCluster cluster,
        ObservedState observed
    )
    {
        var targets = NodeObjects
            .Of(cluster, observed)
            .Where(node => node.IsUp)
            .Select(node => node.Id)
            .Concat(ScalingRecord.Of(cluster.FindLiveIn(observed))?.All ?? [])
            .ToHashSet();
        return new(
            [],
            [
                .. from topic in topics.Values
                from partition in topic.Partitions
                where !targets.Overlaps(partition.Replicas.Except(partition.InSyncReplicas))
                select new PlacedPartition(topic.Name, partition.Id, partition.Replicas),
            ]
        );
    }

    /// <summary>Returns the space of a broker whose pool has not been created yet, and otherwise null.</summary>
    private static long? CapacityInNewPool(int broker, KafkaCluster cluster, ObservedState observed)
    {
        var role = new ClusterIdentity(cluster, "").RoleOf(broker);
        return role.Pool?.Storage is { } storage && BrokerScaling.FindExisting(role, [], observed) is null
            ? PlacementReader.UsableBytesOf(storage.Volumes.Sum(volume => (double)volume.Size.Value))
            : null;
    }
}
