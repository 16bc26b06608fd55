using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Groups;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.TenantSamples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class GroupCases
{
    public static KafkaGroup Billing { get; } =
        new()
        {
            Kind = KafkaGroup.KindName,
            Metadata = new ResourceMetadata { Name = "billing", Namespace = Prod.Metadata.Namespace },
            Spec = new KafkaGroupSpec { ClusterRef = new() { Name = Prod.Metadata.Name } },
        };

    public static IEnumerable<RuleCase> All =>
        [
            Denies(
                "KG-01",
                Update(Billing, WithId("invoices")),
                "spec.groupId: Invalid value: \"invoices\": is immutable; create another KafkaGroup",
                Update(Billing, WithId("billing"))
            ),
            Denies(
                "KG-02",
                Create(Billing, Renamed(WithId("billing"))),
                "metadata.name: Duplicate value: \"billing\": also managed by KafkaGroup/streaming/invoices",
                Create(Billing, Renamed(Billing))
            ),
            Denies(
                "KG-03",
                Create(Configured("share.session.timeout.ms", "45s")),
                "spec.config[share.session.timeout.ms]: Invalid value: \"45s\": must be a whole number that is not "
                    + "negative",
                Create(Configured("share.auto.offset.reset", "by_duration:PT1H"))
            ),
            Denies(
                "KG-04",
                Create(Resetting("2027-03-01T08:00:00")),
                "spec.offsetReset.topics[0].to: Invalid value: \"2027-03-01T08:00:00\": must be earliest, latest, "
                    + "or a time with a zone, such as 2027-03-01T08:00:00Z",
                Create(Resetting("2027-03-01T08:00:00+01:00"))
            ),
            Warns(
                "KG-05",
                Update(
                    Resetting("earliest") with
                    {
                        Status = new()
                        {
                            OffsetReset = new() { Id = "INC-1", State = ResetState.Applied },
                        },
                    },
                    Resetting("latest")
                ),
                "spec.offsetReset.id: has been used, so this edit resets nothing; choose a new ID",
                Update(Resetting("earliest"), Resetting("latest"))
            ),
            Warns(
                "KG-06",
                Create(OnLegacy, Owning("shop.")),
                $"group \"billing\" matches no prefix in spec.ownership.groupPrefixes of {OnLegacy.ClusterKey}; "
                    + "add a prefix there, or remove this resource",
                Create(OnLegacy, Owning("bill"))
            ),
            Denies(
                "TN-03",
                Create(OfTenant("payments"), SharedCluster),
                "spec.offsetReset.topics[0].name: Invalid value: \"payments\": must start with \"shop.\" or "
                    + "\"public.\"; "
                    + "the cluster's owner sets topicPrefixes in spec.tenants",
                Create(OfTenant("public.prices"), SharedCluster)
            ),
        ];

    private static KafkaGroup OnLegacy =>
        Billing with
        {
            Spec = Billing.Spec with
            {
                ClusterRef = new()
                {
                    Kind = ExternalKafkaCluster.KindName,
                    Name = ExternalClusterCases.Legacy.Metadata.Name,
                },
            },
        };

    private static ExternalKafkaCluster Owning(string prefix) =>
        ExternalClusterCases.Legacy with
        {
            Spec = ExternalClusterCases.Legacy.Spec with { Ownership = new() { GroupPrefixes = [prefix] } },
        };

    private static KafkaGroup WithId(string id) => Billing with { Spec = Billing.Spec with { GroupId = id } };

    private static KafkaGroup Renamed(KafkaGroup group) =>
        group with
        {
            Metadata = group.Metadata with { Name = "invoices" },
        };

    private static KafkaGroup Configured(string key, string value) =>
        Billing with
        {
            Spec = Billing.Spec with { Config = Config((key, value)) },
        };

    private static KafkaGroup Resetting(string to, string topic = "orders") =>
        Billing with
        {
            Spec = Billing.Spec with
            {
                OffsetReset = new()
                {
                    Id = "INC-1",
                    Until = "2027-03-31",
                    Topics = [new() { Name = topic, To = to }],
                },
            },
        };

    private static KafkaGroup OfTenant(string topic) =>
        Billing with
        {
            Metadata = new ResourceMetadata { Name = "shop.web", Namespace = "shop" },
            Spec = Resetting("earliest", topic).Spec with { ClusterRef = Carts.Spec.ClusterRef },
        };
}
