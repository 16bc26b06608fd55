using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalClusters.Rules;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>The definition of <see cref="KafkaGroup"/>. See decision 0077.</summary>
public sealed class GroupKind : ServerObjectKind<KafkaGroup>, ITenantKind, IProfiledKind, IHeldKind
{
    private GroupKind()
        : base("kafkagroups") { }

    public static GroupKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkgr"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Cluster", "string", ".spec.clusterRef.name"),
        new("Last Reset", "string", ".status.offsetReset.id"),
        new("Result", "string", ".status.offsetReset.state"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField
            .Of<KafkaGroup>("clusterRef", KafkaCluster.KindName, group => group.Spec.ClusterRef)
            .OrKind(ExternalKafkaCluster.KindName)
            .InAnyNamespace();

    public override ImmutableArray<OperationType> Operations { get; } = [GroupResets.Instance];

    public override DeletionPolicy Deletion { get; } = new(RiskClass.Safe, ProtectionRule.None, NeedsTeardown: false);

    internal override IEnumerable<Rule> Rules =>
        [
            .. GroupRules.All,
            ExternalClusterRules.Ownership<KafkaGroup>("KG-06", "group"),
            ExceptionRules.For<KafkaGroup>(),
        ];

    public bool StaysReadyWhileHeld => true;

    public ClusterProfile? ProfileOf(Resource resource, IRelatedResources related) => null;

    public IReadOnlyList<RuleException>? ExceptionsOf(Resource resource) => ((KafkaGroup)resource).Spec.Exceptions;

    /// <summary>A restore sets the offsets in its last step, which would undo an earlier reset.</summary>
    public Hold? FindHold(Resource resource, Holds holds)
    {
        if (resource is not KafkaGroup { Spec.OffsetReset: { } reset } group)
            return null;
        var result = GroupStatus.Read(holds.FindLive(ResourceKinds.ObjectOf(group.Key)))?.OffsetReset;
        return result?.Id == reset.Id
            ? null
            : holds.OnOffsets(group.ClusterKey, group.GroupId, reset.Topics.Select(topic => topic.Name));
    }

    IEnumerable<Finding> ITenantKind.CheckName(Resource resource, TenantGrant grant) =>
        GroupRules.CheckName((KafkaGroup)resource, grant);

    IEnumerable<Finding> ITenantKind.CheckLimits(Resource resource, TenantGrant grant, IRelatedResources related) =>
        GroupRules.CheckTopics((KafkaGroup)resource, grant);

    IEnumerable<Resource> ITenantKind.FindWithSameName(Resource resource, IRelatedResources related) =>
        GroupRules.FindWithSameId((KafkaGroup)resource, related);

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        ParentOf(live) is { } cluster && observed.ViewsOf<GroupConfigsView>().ContainsKey(cluster);

    internal override bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) =>
        ExternalPlanning.MayStillBeBlocked(reason, live, IsServerObserved(live, observed));

    /// <summary>Only Kafka knows the topics and offsets of a reset, and the ranges of the configuration.</summary>
    internal override bool NeedsValidation(Change change) =>
        change.Desired is not null && change.Effects.OfType<GroupEffect>().Any();

    internal override object AssumeStatus(AssumedResource assumed)
    {
        var spec = ((KafkaGroup)assumed.Value).Spec;
        return new KafkaGroupStatus
        {
            ConfigKeys = [.. spec.Config.Keys],
            OffsetReset = spec.OffsetReset is { } reset
                ? new OffsetResetStatus { Id = reset.Id, State = ResetState.Applied }
                : null,
        };
    }

    internal override IEnumerable<string> FindLiveFacts(Change change, Resource? previous) =>
        previous is not null && change.Effects.OfType<GroupEffect.ResetGroupOffsets>().Any()
            ? ["whether an earlier reset had the same ID"]
            : [];

    protected override bool IsDeletionProtected(KafkaGroup resource) => false;

    private protected override Change? Plan(
        ResourceDifference difference,
        KafkaGroup resource,
        ObservedState observed
    ) => GroupResets.BlockReuse(GroupPlanning.Plan(difference, resource, observed), difference, resource, observed);

    protected override IEnumerable<Effect> PlanDeletion(KafkaGroup resource, ObservedState observed) =>
        [GroupPlanning.PlanDeletion(resource, observed)];
}
