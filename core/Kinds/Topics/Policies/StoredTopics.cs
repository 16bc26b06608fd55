using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>
/// What the topics with a tenant's prefix claim of the storage budgets, as Kafka reports them. A tenant can delete a
/// resource, or point it elsewhere, while its topic stays in Kafka. Immutable. See decision 0076.
/// </summary>
public sealed class StoredTopics
{
    private const int MaxListedTopics = 10;

    /// <summary>Any limits serve to find the tenant and the budgets of a name.</summary>
    private static readonly Dictionary<string, string> AnyLimits = new(StringComparer.Ordinal)
    {
        ["cleanup.policy"] = "delete",
        ["retention.bytes"] = "1048576",
        ["segment.bytes"] = "1048576",
    };

    private readonly KafkaTopic _topic;
    private readonly StorageBudgets _budgets;
    private readonly List<StorageClaim> _claims;
    private readonly HashSet<string> _listed;
    private readonly DateTimeOffset _listedAt;

    /// <param name="topic">The topic to check.</param>
    /// <param name="inKafka">All topics of its cluster.</param>
    /// <param name="listedAt">When the request for them started.</param>
    public StoredTopics(
        KafkaTopic topic,
        StorageBudgets budgets,
        IEnumerable<TopicView> inKafka,
        DateTimeOffset listedAt
    )
    {
        _listedAt = listedAt;
        _topic = topic;
        _budgets = budgets;
        var server = ServerPolicy.Of(budgets.Cluster);
        var views = inKafka.ToList();
        _listed = [.. views.Where(view => !view.Partitions.IsEmpty).Select(view => view.Name)];
        _claims = [.. views.Select(view => ClaimOf(view, server)).OfType<StorageClaim>()];
    }

    /// <summary>Returns whether a topic grows in a cluster that has tenants, so that Kafka must be queried.</summary>
    /// <param name="accepted">The version of the resource that a worker has accepted; null if none.</param>
    public static bool AreNeeded(KafkaTopic topic, KafkaTopic? accepted, StorageBudgets budgets)
    {
        if (budgets.Tenants.IsEmpty)
            return false;
        if (accepted is null || !budgets.Declares(accepted, topic.TopicName))
            return true;

        var previous = budgets.ClaimOf(accepted, status: null);
        return previous is null || budgets.ClaimOf(topic, status: null)?.Bytes > previous.Bytes;
    }

    /// <summary>
    /// Returns why the topic does not fit, or null if it does. Each other topic counts once, with the larger of its
    /// claims in Kafka and in a resource. Adopting a topic as it is takes no further storage.
    /// </summary>
    /// <param name="related">The live topics of all namespaces.</param>
    public BlockReason? Check(IRelatedResources related, DateTimeOffset time) => Check(related, [], time);

    /// <summary>
    /// Returns whether the topic also fits if the recent reservations become topics. The listing can lack one whose
    /// resource is already deleted. An old listing can also lack one that has expired, so it proves nothing.
    /// </summary>
    public bool FitsWith(IEnumerable<RecentReservation> recent, IRelatedResources related, DateTimeOffset time)
    {
        var server = ServerPolicy.Of(_budgets.Cluster);
        var reserved = recent
            .Where(reservation => reservation.CountsAt(time) || IsOverdue(reservation, time))
            .Select(reservation => ClaimOf(reservation, server))
            .OfType<StorageClaim>();
        return time - _listedAt < RecentReservation.Lifetime / 2 && Check(related, reserved, time) is null;
    }

    /// <summary>Returns whether the topic also fits if listed topics without a resource grow as reserved.</summary>
    public bool FitsWithGrowth(IEnumerable<RecentReservation> recent, IRelatedResources related, DateTimeOffset time)
    {
        var server = ServerPolicy.Of(_budgets.Cluster);
        var kept = _listed.ToHashSet(StringComparer.Ordinal);
        kept.ExceptWith(_budgets.TopicsIn(related).Select(topic => topic.TopicName));
        var reserved = recent
            .Where(reservation => reservation.CountsAt(time) || kept.Contains(reservation.TopicName))
            .Select(reservation => ClaimOf(reservation, server))
            .OfType<StorageClaim>();
        return Check(related, reserved, time) is null;
    }

    /// <summary>Returns whether the listing is new enough to show the writes that were in flight at a time.</summary>
    public bool ShowsWritesUntil(DateTimeOffset time) => _listedAt - time >= RecentReservation.Lifetime / 2;

    /// <summary>Returns whether the listing lacks the topic of an old reservation, which may be deleted.</summary>
    public bool IsOverdue(RecentReservation reservation, DateTimeOffset time) =>
        !reservation.CountsAt(time) && !_listed.Contains(reservation.TopicName);

    public RecentReservation Reserve(DateTimeOffset time)
    {
        var bytes = _budgets.ClaimOf(_topic, status: null)?.Bytes ?? Int128.Zero;
        return new RecentReservation(_topic.TopicName, long.CreateSaturating(bytes), time.ToUnixTimeSeconds());
    }

    private BlockReason? Check(IRelatedResources related, IEnumerable<StorageClaim> reserved, DateTimeOffset time)
    {
        if (_budgets.ClaimOf(_topic, status: null) is not { } claim)
            return null;

        var others = _budgets.TopicsIn(related).ToLookup(other => other.TopicName, StringComparer.Ordinal);
        var applied = _budgets.TopicsIn(related).Select(_budgets.AppliedClaimOf).OfType<StorageClaim>();

        // The cluster's owner can manage a topic that has a tenant's prefix.
        var stored = _claims
            .Concat(reserved)
            .Where(found => others[found.TopicName].All(TenantAccess.IsTenantResource))
            .Select(found => found with { Exception = FindException(others[found.TopicName]) });
        var counted = applied
            .Select(found => (Claim: found, IsKept: false))
            .Concat(stored.Select(found => (Claim: found, IsKept: true)))
            .Where(entry => entry.Claim.TopicName != claim.TopicName)
            .OrderByDescending(entry => entry.Claim.Bytes)
            .DistinctBy(entry => (entry.Claim.TopicName, entry.Claim.Tenant))
            .ToList();

        var usage = new StorageUsage(_budgets, time);
        foreach (var entry in counted)
            usage.Add(entry.Claim);
        var previous = _claims.Find(found => found.TopicName == claim.TopicName);
        if (usage.Check(claim, previous) is not { } block)
            return null;

        // A shared budget must not reveal the topics of another tenant.
        var kept = counted
            .Where(entry => entry.IsKept && (claim.Tenant < 0 || entry.Claim.Tenant == claim.Tenant))
            .Select(entry => entry.Claim)
            .Where(other => usage.IsInExceededBudget(other, claim, previous))
            .ToList();
        return kept.Count == 0 ? block : block with { Explanation = $"{block.Explanation}; {Describe(kept)}" };
    }

    private static string Describe(List<StorageClaim> kept)
    {
        var listed = kept.Select(claim => $"{claim.TopicName} ({Print.Bytes(long.CreateSaturating(claim.Bytes))})");
        return "these topics still count, because Kafka keeps them without a matching KafkaTopic: "
            + $"{Print.List(listed, MaxListedTopics)}; to release a topic's storage, delete it in Kafka, or adopt it with "
            + "a KafkaTopic and then lower its retention.bytes or delete that resource with deletionPolicy: Delete";
    }

    private RuleException? FindException(IEnumerable<KafkaTopic> resources) =>
        resources
            .Where(resource => TenantAccess.IsEntitledIn(_budgets.Cluster, resource))
            .Select(resource => PolicyRule.FindException(resource, PolicyRule.Budget))
            .FirstOrDefault(exception => exception is not null);

    private StorageClaim? ClaimOf(RecentReservation reservation, ServerPolicy server)
    {
        var claim = ClaimOf(reservation.TopicName, partitions: 1, replicas: 1, AnyLimits, server);
        return claim is null ? null : claim with { Bytes = reservation.Bytes };
    }

    private StorageClaim? ClaimOf(TopicView view, ServerPolicy server)
    {
        if (view.Partitions.IsEmpty)
            return null;
        // A partition has extra replicas while it is being reassigned.
        var replicas = view.Partitions.Min(partition => partition.Replicas.Length);
        return ClaimOf(view.Name, view.Partitions.Length, replicas, view.Config, server);
    }

    /// <summary>Returns the claim of the manifest with which a tenant would adopt a topic; null if none can.</summary>
    private StorageClaim? ClaimOf(
        string name,
        int partitions,
        int replicas,
        IReadOnlyDictionary<string, string> config,
        ServerPolicy server
    )
    {
        var tenant = _budgets.Tenants.FirstOrDefault(entry => TenantGrant.Covers(entry.TopicPrefixes, name));
        if (tenant?.Namespaces is not [var tenantNamespace, ..])
            return null;

        var manifest = _topic with
        {
            Metadata = new ResourceMetadata { Name = _topic.Metadata.Name, Namespace = tenantNamespace },
            Spec = new KafkaTopicSpec
            {
                ClusterRef = _topic.Spec.ClusterRef with { Namespace = _budgets.Cluster.Metadata.Namespace },
                TopicName = name,
                Partitions = partitions,
                ReplicationFactor = replicas,
                Config = config.ToDictionary(
                    setting => setting.Key,
                    setting => new ConfigValue(setting.Value),
                    StringComparer.Ordinal
                ),
            },
            Status = null,
        };
        return server.CheckOwnership(manifest) is null ? _budgets.ClaimOf(manifest, status: null) : null;
    }
}
