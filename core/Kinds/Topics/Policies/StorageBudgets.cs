using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>
/// The storage budgets in the policies of one cluster, and what each topic claims of them. A claim is computed once for
/// each version of a topic. Immutable and thread-safe.
/// </summary>
public sealed class StorageBudgets
{
    private static readonly ConditionalWeakTable<Resource, StorageBudgets> ByCluster = [];
    private static readonly ConditionalWeakTable<KafkaTopic, CachedClaims> ByTopic = [];

    private StorageBudgets(Resource cluster)
    {
        Cluster = cluster;
        Tenants = [.. TenantRules.TenantsOf(cluster).Select(entry => entry.Tenant)];
        All =
        [
            .. from entry in AppliedPolicy.PoliciesOf(cluster).Take(Policy.MaxCount).Index()
            let bytes = PolicyValues.ParseBytes((entry.Item as ClusterPolicy)?.Topics?.StorageBudget?.Text)
            where bytes is not null
            select new StorageBudget(new AppliedPolicy(entry.Item, cluster), entry.Index, (Int128)bytes.Value),
        ];
        Fingerprint = All.IsEmpty ? "" : AppliedPolicy.FingerprintOf(cluster);
    }

    public Resource Cluster { get; }

    /// <summary>The budgets in the order of their policies. Not empty.</summary>
    public ImmutableArray<StorageBudget> All { get; }

    internal ImmutableArray<Tenant> Tenants { get; }

    /// <summary>Identifies the inputs of the claims, which a new status of the cluster does not change.</summary>
    internal string Fingerprint { get; }

    /// <returns>Null if no policy of the cluster has a budget.</returns>
    public static StorageBudgets? Of(Resource cluster) =>
        AppliedPolicy.PoliciesOf(cluster).Count > 0
        && ByCluster.GetValue(cluster, static owner => new StorageBudgets(owner)) is { All.IsEmpty: false } budgets
            ? budgets
            : null;

    /// <summary>
    /// Returns the ConfigMap with which the workers take turns. Its name has the UID of the cluster, because versions
    /// from before a restore of Kubernetes are not comparable.
    /// </summary>
    public static ObjectKey LockOf(ResourceKey cluster, string? uid) =>
        new(ResourceType.ConfigMaps, cluster.Namespace, $"gitopskafka-budget-{uid}");

    /// <summary>Returns the topics that reference the cluster.</summary>
    public IEnumerable<KafkaTopic> TopicsIn(IRelatedResources related) =>
        related.InAllNamespaces<KafkaTopic>().Where(IsOnCluster);

    /// <summary>Compares the fields, because building the key of the cluster for each topic would be slow.</summary>
    internal bool IsOnCluster(KafkaTopic topic) =>
        topic.Spec.ClusterRef.Name == Cluster.Metadata.Name
        && (topic.Spec.ClusterRef.Namespace ?? topic.Metadata.Namespace) == Cluster.Metadata.Namespace
        && (topic.Spec.ClusterRef.Kind ?? KafkaCluster.KindName) == Cluster.GetType().Name;

    /// <summary>
    /// Returns whether a version of a resource is for a topic of this cluster. Without the webhook, the versions of one
    /// resource can be for different topics.
    /// </summary>
    internal bool Declares(KafkaTopic version, string topicName) =>
        version.TopicName == topicName && IsOnCluster(version);

    /// <summary>Returns whether a budget that denies applies to the topic.</summary>
    public bool Limit(KafkaTopic topic) =>
        ClaimOf(topic, status: null) is { } claim
        && All.Where((_, index) => claim.Counts(index)).Any(budget => budget.IsEnforced);

    /// <summary>Returns the claim of a topic's current spec, or null if it counts toward no budget.</summary>
    internal StorageClaim? DeclaredClaimOf(KafkaTopic topic) => ClaimsOf(topic).Declared;

    /// <summary>Returns the claim of the spec that a worker has applied last, or null if it has none.</summary>
    internal StorageClaim? AppliedClaimOf(KafkaTopic live) => ClaimsOf(live).Applied.Value;

    /// <param name="status">The status of the existing topic; null if there is none.</param>
    internal StorageClaim? ClaimOf(KafkaTopic topic, KafkaTopicStatus? status)
    {
        if (
            topic.IsYielding()
            || !TenantAccess.IsEntitledIn(Cluster, topic)
            || new EffectiveTopic(topic, Cluster).ReservedBytes(status) is not { } bytes
        )
            return null;

        var tenant = TenantGrant.Find(topic, Cluster)?.Tenant;
        var budgets = 0UL;
        foreach (var (index, budget) in All.Index())
        {
            if (
                AppliedPolicy.Covers(budget.Policy.Policy, tenant)
                && TopicPolicyRules.Selects(budget.Policy.Topics!, topic)
            )
                budgets |= 1UL << index;
        }

        var position = tenant is null ? -1 : Tenants.IndexOf(tenant, 0, ReferenceEqualityComparer.Instance);
        return budgets == 0
            ? null
            : new StorageClaim(topic.TopicName, bytes, budgets, position)
            {
                Exception = PolicyRule.FindException(topic, PolicyRule.Budget),
            };
    }

    private CachedClaims ClaimsOf(KafkaTopic topic)
    {
        if (ByTopic.TryGetValue(topic, out var cached) && cached.Fingerprint == Fingerprint)
            return cached;

        cached = CreateClaims(topic);
        ByTopic.AddOrUpdate(topic, cached);
        return cached;
    }

    private CachedClaims CreateClaims(KafkaTopic topic)
    {
        var declared = ClaimOf(topic, topic.Status);
        var applied = topic.Metadata.Labels.ContainsKey(MetadataKeys.Source)
            ? new Lazy<StorageClaim?>(AtLeastConfirmed(topic, declared))
            : new Lazy<StorageClaim?>(() => AtLeastConfirmed(topic, RecordedClaimOf(topic, declared)));
        return new CachedClaims(Fingerprint, declared, applied);
    }

    /// <summary>An author cannot release storage by editing or removing the recorded spec.</summary>
    private StorageClaim? RecordedClaimOf(KafkaTopic topic, StorageClaim? declared)
    {
        var recorded = LastAppliedResource.Of(topic) is KafkaTopic last ? ClaimOf(last, topic.Status) : null;
        return Acceptance.IsContradictedBy(topic.Metadata, topic.Status?.Accepted) ? declared ?? recorded : recorded;
    }

    /// <summary>
    /// Storage is released only after Kafka has the smaller spec. The acceptance does not prove that, because a spec
    /// can pass the rules and still be blocked by the topic in Kafka.
    /// </summary>
    private StorageClaim? AtLeastConfirmed(KafkaTopic topic, StorageClaim? claim) =>
        topic.Status?.ConfirmedSpec is { } spec
        && LastAppliedResource.ParseSpec(topic, spec) is KafkaTopic parsed
        && ClaimOf(topic with { Spec = parsed.Spec }, topic.Status) is { } confirmed
        && confirmed.Bytes >= (claim?.Bytes ?? 0)
            ? confirmed
            : claim;

    private sealed record CachedClaims(string Fingerprint, StorageClaim? Declared, Lazy<StorageClaim?> Applied);
}

/// <summary>The storage budget of one policy. Immutable.</summary>
/// <param name="Position">The index of the policy in <c>spec.policies</c>.</param>
public sealed record StorageBudget(AppliedPolicy Policy, int Position, Int128 Bytes)
{
    public bool IsEnforced => Policy.Policy.Action == PolicyAction.Deny;

    /// <summary>Whether each tenant has the whole budget to itself.</summary>
    public bool IsPerTenant => Policy.Policy.Scope == PolicyScope.Tenant;
}

/// <summary>A budget that a topic does not fit. Immutable.</summary>
/// <param name="LeftBytes">What the other topics leave of the budget; at least 0.</param>
internal sealed record ExceededBudget(StorageBudget Budget, Int128 LeftBytes);

/// <summary>The storage that one topic reserves. Immutable.</summary>
/// <param name="Budgets">A bit for each of <see cref="StorageBudgets.All"/> that applies to the topic.</param>
/// <param name="Tenant">The index in <see cref="StorageBudgets.Tenants"/>; -1 for the cluster's own namespace.</param>
internal sealed record StorageClaim(string TopicName, Int128 Bytes, ulong Budgets, int Tenant)
{
    /// <summary>The topic's exception from budgets; null if it has none.</summary>
    public RuleException? Exception { get; init; }

    public bool Counts(int budget) => (Budgets & (1UL << budget)) != 0;
}
