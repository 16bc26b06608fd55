using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalClusters.Rules;
using GitOpsKafka.Core.Kinds.Topics.Policies;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>The definition of <see cref="KafkaTopic"/>, a topic in a Kafka cluster.</summary>
public sealed class TopicKind
    : ServerObjectKind<KafkaTopic>,
        IProfiledKind,
        IRevertibleKind,
        ILocallyPlannedKind,
        IHeldKind,
        ITenantKind
{
    private TopicKind()
        : base("kafkatopics") { }

    public static TopicKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkt"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Cluster", "string", ".spec.clusterRef.name"),
        new("Partitions", "integer", ".spec.partitions"),
        new("Replication", "integer", ".spec.replicationFactor"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField
            .Of<KafkaTopic>("clusterRef", KafkaCluster.KindName, topic => topic.Spec.ClusterRef)
            .OrKind(ExternalKafkaCluster.KindName)
            .InAnyNamespace();

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.DataLoss, ProtectionRule.Own, NeedsTeardown: false)
        {
            ServerObject = "topic in Kafka",
            Destroys = DestructibleType.Topic,
            HasOptionalTeardown = true,
        };

    /// <summary>False, because clients must not use a topic that is being restored.</summary>
    public bool StaysReadyWhileHeld => false;

    internal override IEnumerable<Rule> Rules =>
        [
            .. TopicDeletionRules.All,
            ExceptionRules.For<KafkaTopic>(),
            DeprecationRules.For<KafkaTopic>(
                SettingScope.Topic,
                (topic, input) => input.Related.ClusterOf(topic)?.UpgradableVersion(),
                topic => topic.Spec.Config.Keys
            ),
            .. TopicNameRules.All,
            .. PartitionRules.All,
            .. TenantTopicRules.All,
            .. TopicReplicationRules.All,
            .. TopicSettingRules.All,
            .. CleanupRules.All,
            .. RetentionRules.All,
            .. MessageSizeRules.All,
            .. TieredStorageRules.All,
            .. ClusterChangeRules.All,
            .. TopicPolicyRules.All,
            ExternalClusterRules.Ownership<KafkaTopic>("KT-40", "topic"),
        ];

    internal override string AdoptionRisk => "its new configuration can delete records";

    internal override RiskClass OverwriteRisk => RiskClass.DataLoss;

    internal override bool IsLossFoundByWorker => true;

    internal override string FindExemption(string result) => "the topic is empty";

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) =>
        deltas.Any(delta => delta.Path.EndsWith(".replicationFactor", StringComparison.Ordinal))
            ? ConcurrencyClass.DataMove
            : ConcurrencyClass.Short;

    public override bool PropagatesDeletion(KubeObject resource) =>
        resource.At("spec", "deletionPolicy") is { ValueKind: JsonValueKind.String } policy
        && policy.ValueEquals(nameof(TopicDeletionPolicy.Delete));

    /// <summary>Returns the profile of the topic's cluster.</summary>
    public ClusterProfile? ProfileOf(Resource resource, IRelatedResources related) =>
        related.ClusterOf((KafkaTopic)resource)?.Spec.Profile;

    public IReadOnlyList<RuleException>? ExceptionsOf(Resource resource) => ((KafkaTopic)resource).Spec.Exceptions;

    public Resource WithSpecOf(Resource live, Resource other) =>
        (KafkaTopic)live with
        {
            Spec = ((KafkaTopic)other).Spec,
        };

    public object? SelectView(Resource resource, ObservedState observed)
    {
        var topic = (KafkaTopic)resource;
        // A preview plans the replica moves, which depend on the whole cluster.
        return observed.Placements.ContainsKey(topic.ClusterKey) ? observed : TopicPlanning.StateOf(topic, observed);
    }

    public Hold? FindHold(Resource resource, Holds holds)
    {
        var topic = (KafkaTopic)resource;
        if (topic.TryClusterKey() is not { } cluster)
            return null;
        // The status has a size only after a broker has reported the topic.
        var isCreated = holds.FindLive(ResourceKinds.ObjectOf(topic.Key))?.Status.Partitions is not null;
        return isCreated ? holds.OnTopic(cluster, topic.TopicName) : holds.OnNewTopic(cluster, topic.TopicName);
    }

    IEnumerable<Finding> ITenantKind.CheckName(Resource resource, TenantGrant grant) =>
        TenantTopicRules.CheckName((KafkaTopic)resource, grant);

    IEnumerable<Finding> ITenantKind.CheckLimits(Resource resource, TenantGrant grant, IRelatedResources related) =>
        TenantTopicRules.CheckPartitions((KafkaTopic)resource, grant, related);

    IEnumerable<Resource> ITenantKind.FindWithSameName(Resource resource, IRelatedResources related)
    {
        var topic = (KafkaTopic)resource;
        return related
            .TopicsCollidingWith(topic.ClusterKey, topic.TopicName)
            .Where(other => other.TopicName == topic.TopicName);
    }

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        ResourceJson.TryRead<KafkaTopic>(live.Json) is { } topic && TopicPlanning.StateOf(topic, observed) is not null;

    internal override bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) =>
        reason.Code == TopicPlanning.PartitionsCannotDecrease
            ? !IsServerObserved(live, observed)
            : ExternalPlanning.MayStillBeBlocked(reason, live, IsServerObserved(live, observed));

    internal override Change CheckInFullPlan(Change change, IReadOnlyList<Change> desired, ObservedState observed) =>
        KeptSettings.AddTo(change, observed, "config");

    internal override IEnumerable<KeyValuePair<ResourceKey, BlockReason>> CheckSharedLimits(
        IReadOnlyList<Change> changes,
        PolicyPlanning planning
    ) => BudgetPlanning.FindBlocks(changes, planning);

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        TopicRisks.Between((KafkaTopic)previous, (KafkaTopic)desired, context);

    internal override IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) =>
        TopicRisks.Of(effect, (KafkaTopic)resource, context);

    internal override Resource? AsInServer(Resource resource, ObservedState observed) =>
        TopicPlanning.AsInKafka((KafkaTopic)resource, observed);

    /// <summary>Corrects the effect that keeps a topic that does not exist.</summary>
    internal override Change RefinePreview(Change change, Plan plan, ObservedState observed)
    {
        if (
            change.Effects is not [ExternalEffect.KeepTopic, ..]
            || new LiveRelatedResources(observed).Find(change.Key) is not KafkaTopic topic
            || TopicPlanning.StateOf(topic, observed) is not { View: null, Failure: null } state
            || state.Policy.CheckOwnership(topic) is not null
        )
            return change;
        var effect = new Effect.LeaveInKafka($"it lists no topic {topic.TopicName}");
        return change with { Effects = change.Effects.SetItem(0, effect) };
    }

    /// <summary>A topic without a size would count as not adopted, so an unknown count is the lowest one.</summary>
    internal override object AssumeStatus(AssumedResource assumed)
    {
        var topic = (KafkaTopic)assumed.Value;
        var effective = assumed.Parent is { } cluster ? new EffectiveTopic(topic, cluster) : null;
        return new KafkaTopicStatus
        {
            Partitions = topic.Spec.Partitions ?? (int?)effective?.Partitions ?? 1,
            ReplicationFactor = topic.Spec.ReplicationFactor ?? (int?)effective?.ReplicationFactor,
        };
    }

    internal override IEnumerable<string> FindLiveFacts(Change change, Resource? previous)
    {
        if (previous is not KafkaTopic before || change.Desired is null)
            yield break;
        if (before.Spec.Partitions is null && UncheckedChanges.SetsSpec(change, "partitions"))
            yield return "the current number of partitions";
        if (before.Spec.ReplicationFactor is null && UncheckedChanges.SetsSpec(change, "replicationFactor", "config"))
            yield return "the current replication factor";
    }

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context)
    {
        var topic = (KafkaTopic)context.Resource;
        if (
            context.Planning.BlockedChangeOf(topic.Key)?.Blocked?.Code == TenantAccess.NotGranted
            && context.Planning.Deletes(Name, topic.ClusterKey)
        )
            yield return context.Create(FollowUpAction.Reconcile, "apply it if a deletion frees enough partitions");
        if (
            context.IsApplied
            && context.Planning.FindResource(topic.ClusterKey) is { } cluster
            && StorageBudgets.Of(cluster)?.Limit(topic) == true
        )
        {
            const string Summary = "lock the storage budgets";
            yield return context.Observed.Find(ResourceKinds.ObjectOf(cluster.Key)) is { } live
                ? context.Create(FollowUpAction.Write, Summary, StorageBudgets.LockOf(cluster.Key, live.Uid))
                : context.Create(FollowUpAction.Generate, Summary);
        }
    }

    protected override bool IsDeletionProtected(KafkaTopic resource) => resource.Spec.DeletionProtection;

    private protected override Change? Plan(
        ResourceDifference difference,
        KafkaTopic resource,
        ObservedState observed
    ) => TopicLosses.Inherit(TopicPlanning.Plan(difference, resource, observed), difference);

    /// <summary>Deletes the topic after a final checkpoint, unless Kafka reports that it does not exist.</summary>
    protected override IEnumerable<Effect> PlanDeletion(KafkaTopic resource, ObservedState observed)
    {
        if (resource.Spec.DeletionPolicy == TopicDeletionPolicy.Retain)
            return [new Effect.LeaveInKafka("spec.deletionPolicy is Retain")];
        if (ServerPolicy.KeepsObjectOf(resource, observed))
            return [new ExternalEffect.KeepTopic(resource.TopicName)];
        if (observed.Topics.TryGetValue(resource.ClusterKey, out var topics) && !topics.ContainsKey(resource.TopicName))
            return [];
        return
        [
            .. ResourceKinds.All.SelectMany(kind => kind.PlanBeforeDeletionOf(resource, observed)),
            new TopicEffect.DeleteTopic(resource.TopicName),
        ];
    }
}
