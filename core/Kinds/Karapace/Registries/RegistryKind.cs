using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries.Rules;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Rules;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.Kinds.Karapace.Registries;

/// <summary>The definition of <see cref="SchemaRegistry"/>, a schema registry that runs Karapace.</summary>
public sealed class RegistryKind : StatelessKindDefinition<SchemaRegistry>, IHeldKind
{
    private RegistryKind()
        : base("schemaregistries") { }

    public static RegistryKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gksr"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Cluster", "string", ".spec.clusterRef.name"),
        .. PrinterColumn.ForStatelessPods,
        new("Compatibility", "string", ".spec.compatibility"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField.Of<SchemaRegistry>("clusterRef", KafkaCluster.KindName, registry => registry.Spec.ClusterRef);

    public override ImmutableArray<ReferenceField> OtherReferences { get; } =
    [ReferenceField.Of<SchemaRegistry>("userRef", KafkaUser.KindName, registry => registry.Spec.UserRef)];

    public override ImmutableArray<ResourceType> GeneratedTypes => ClusterRenderer.Types;

    public override ImmutableArray<string> StatusRecords { get; } = [PendingSettings.Field];

    public bool StaysReadyWhileHeld => true;

    internal override IEnumerable<Rule> Rules =>
        [
            .. RegistryRules.All,
            .. HttpServerRules.All,
            .. HttpAccessRules.All,
            .. HttpOptionRules.All,
            .. KarapaceRules.All,
            .. KarapaceConfigRules.All,
        ];

    /// <summary>Holds the start of a registry, which would create its topic. A running registry is not held.</summary>
    public Hold? FindHold(Resource resource, Holds holds)
    {
        var registry = (SchemaRegistry)resource;
        var pods = KarapaceIdentity.Of(registry)!.StatefulSetKey;
        return holds.WouldStart(pods, registry.Spec.Replicas) ? FindHoldOnTopic(registry, holds) : null;
    }

    /// <summary>Returns the hold on the topic in which a registry stores its schemas, or null if there is none.</summary>
    internal Hold? FindHoldOnTopic(SchemaRegistry registry, Holds holds) =>
        ParentOf(registry) is { } cluster ? holds.OnSchemaTopic(cluster, registry.Spec.Topic) : null;

    internal override object AssumeStatus(AssumedResource assumed) =>
        new SchemaRegistryStatus { Url = KarapaceIdentity.Of(assumed.Value, assumed.Uid)!.Url };

    private protected override Change? Plan(
        ResourceDifference difference,
        SchemaRegistry resource,
        ObservedState observed
    ) => KarapacePlanning.Plan(difference, observed);

    protected override IEnumerable<Hazard> RateSpec(SchemaRegistry previous, SchemaRegistry resource) =>
        HttpServiceRisks
            .Between(previous.Spec, previous.Spec.Port, resource.Spec, resource.Spec.Port)
            .Concat(CompatibilityRisks.Between(previous.Spec.Compatibility, resource.Spec.Compatibility));

    protected override StatelessPods PodsOf(SchemaRegistry resource) => resource.Spec;

    protected override SchemaRegistry WithPodCount(SchemaRegistry resource, int replicas) =>
        resource with
        {
            Spec = resource.Spec with { Replicas = replicas },
        };

    internal override bool AcceptsLossWith(GrantedApproval granted, KubeObject live) =>
        IdLossAcceptances.IsNew(granted, live);
}
