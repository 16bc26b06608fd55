using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies.Rules;
using GitOpsKafka.Core.Kinds.Karapace.Rules;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.Kinds.Karapace.RestProxies;

/// <summary>The definition of <see cref="RestProxy"/>, a Kafka REST proxy that runs Karapace.</summary>
public sealed class RestProxyKind : StatelessKindDefinition<RestProxy>
{
    private RestProxyKind()
        : base("restproxies") { }

    public static RestProxyKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkrp"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [new("Cluster", "string", ".spec.clusterRef.name"), .. PrinterColumn.ForStatelessPods, .. PrinterColumn.Common];

    public override ReferenceField? Parent { get; } =
        ReferenceField.Of<RestProxy>("clusterRef", KafkaCluster.KindName, proxy => proxy.Spec.ClusterRef);

    public override ImmutableArray<ReferenceField> OtherReferences { get; } =
    [
        ReferenceField.Of<RestProxy>("userRef", KafkaUser.KindName, proxy => proxy.Spec.UserRef),
        ReferenceField.Of<RestProxy>("schemaRegistryRef", SchemaRegistry.KindName, proxy =>
            proxy.Spec.SchemaRegistryRef
        ),
    ];

    public override ImmutableArray<ResourceType> GeneratedTypes => ClusterRenderer.Types;

    internal override IEnumerable<Rule> Rules =>
        [
            .. HttpServerRules.All,
            .. HttpAccessRules.All,
            .. HttpOptionRules.All,
            .. ProxyAccessRules.All,
            .. ProxyClientRules.All,
            .. ProxyFormatRules.All,
            .. KarapaceRules.All,
            .. KarapaceConfigRules.All,
        ];

    private protected override Change? Plan(
        ResourceDifference difference,
        RestProxy resource,
        ObservedState observed
    ) => KarapacePlanning.Plan(difference, observed);

    protected override IEnumerable<Hazard> RateSpec(RestProxy previous, RestProxy resource) =>
        HttpServiceRisks.Between(previous.Spec, previous.Spec.Port, resource.Spec, resource.Spec.Port);

    protected override StatelessPods PodsOf(RestProxy resource) => resource.Spec;

    protected override RestProxy WithPodCount(RestProxy resource, int replicas) =>
        resource with
        {
            Spec = resource.Spec with { Replicas = replicas },
        };
}
