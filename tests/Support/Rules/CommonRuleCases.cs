using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>
/// Cases that apply the rules shared by all kinds to users, Connect, schema registries and REST proxies.
/// </summary>
internal static class CommonRuleCases
{
    private const string Immutable =
        "Forbidden: is immutable; restore the value, and declare a second resource for the other server";

    private const string Remedy = "delete them first or set annotation gitopskafka.io/cascade: \"true\"";

    private const string HostPathForbidden =
        "hostPath.path: Forbidden: \"/var/log\" is a path on the Kubernetes node; "
        + "use another type of volume, such as a persistentVolumeClaim";

    private static readonly PodTemplate NodeLogs = new()
    {
        ExtraVolumes = [FreeFormObject.Parse("""{"name":"logs","hostPath":{"path":"/var/log"}}""")],
    };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "GEN-01",
            Create(Etl.Named("connect.etl")),
            "metadata.name: Invalid value: \"connect.etl\": must be a DNS-1035 label of at most 40 characters",
            Create(Etl.Named("connect-etl"))
        ),
        Denies(
            "GEN-02",
            Update(User, User with { Spec = User.Spec with { ClusterRef = new ClusterRef { Name = "dev" } } }),
            $"spec.clusterRef.name: {Immutable}",
            Update(User, User)
        ),
        Denies(
            "GEN-02",
            Update(Etl, Etl.InCluster("dev")),
            $"spec.clusterRef.name: {Immutable}",
            Update(Etl.WithBootstrapServers("kafka:9092"), Etl)
        ),
        Denies(
            "GEN-02",
            Update(
                BackupCases.Nightly,
                BackupCases.Nightly with
                {
                    Spec = BackupCases.Nightly.Spec with { ClusterRef = new() { Name = "dev" } },
                }
            ),
            $"spec.clusterRef.name: {Immutable}",
            Update(BackupCases.Nightly, BackupCases.Nightly)
        ),
        Denies(
            "GEN-02",
            Update(Shop, Shop.With(spec => spec with { ClusterRef = new() { Name = "dev" } })),
            $"spec.clusterRef.name: {Immutable}",
            Update(Shop, Shop)
        ),
        Denies(
            "GEN-02",
            Update(
                OrderValue,
                OrderValue.With(spec => spec with { SchemaRegistryRef = new RegistryRef { Name = "other" } })
            ),
            $"spec.schemaRegistryRef.name: {Immutable}",
            Update(ProxyWithRegistry("shop"), ProxyWithRegistry("other"))
        ),
        Warns(
            "GEN-03",
            Create(OrdersOut, Etl.Named("elt")),
            "spec.connectRef.name: Not found: \"etl\": no KafkaConnect \"etl\" in namespace \"streaming\"; "
                + "this resource waits until it exists",
            Create(OrdersOut, Etl)
        ),
        Warns(
            "GEN-03",
            Create(OrdersOut, Etl.Named("elt")) with
            {
                IsFromGit = true,
            },
            "spec.connectRef.name: Not found: \"etl\": no KafkaConnect \"etl\" in namespace \"streaming\"; "
                + "this resource waits until it exists",
            Create(OrdersOut, Orders) with
            {
                IsFromGit = true,
            }
        ),
        Warns(
            "GEN-03",
            Create(ProxyWithRegistry("sr"), Shop),
            "spec.schemaRegistryRef.name: Not found: \"sr\": no SchemaRegistry \"sr\" in namespace "
                + "\"streaming\"; this resource waits until it exists",
            Create(ProxyWithRegistry("shop"), Shop)
        ),
        Warns(
            "GEN-03",
            Create(Shop.With(spec => spec with { UserRef = Named("checkin") }), User),
            "spec.userRef.name: Not found: \"checkin\": no KafkaUser \"checkin\" in namespace \"streaming\"; "
                + "this resource waits until it exists",
            Create(Shop.With(spec => spec with { UserRef = Named("checkout") }), User)
        ),
        Denies(
            "GEN-05",
            Create(Shop.With(spec => spec with { Resources = Memory("8Gi", "4Gi") })),
            "spec.resources.requests.memory: Invalid value: \"8Gi\": must not exceed limits.memory 4Gi",
            Create(Shop.With(spec => spec with { Resources = Memory("4Gi", "4Gi") }))
        ),
        Denies(
            "GEN-05",
            Create(Etl with { Spec = Etl.Spec with { Resources = Memory("0", "512m") } }),
            "spec.resources.limits.memory: Invalid value: \"512m\": must be at least 1Mi; "
                + "the suffix m means thousandths, and M means millions",
            Create(Etl with { Spec = Etl.Spec with { Resources = Memory("512m", "1Mi") } })
        ),
        Denies(
            "GEN-07",
            Delete(Shop.With(spec => spec with { DeletionProtection = true })),
            "spec.deletionProtection: Forbidden: set it to false before deleting",
            Delete(Shop)
        ),
        Denies(
            "GEN-08",
            Delete(
                Prod,
                Orders,
                User,
                Partners,
                Partners with
                {
                    Metadata = Partners.Metadata with { Name = "public" },
                }
            ),
            "metadata.name: Forbidden: 1 KafkaTopic and 1 KafkaUser and 2 RestProxies still reference this "
                + $"cluster; {Remedy}",
            Delete(Dev, Orders, User, Partners)
        ),
        Denies(
            "GEN-08",
            Delete(Shop, OrderValue),
            $"metadata.name: Forbidden: 1 Schema still references this SchemaRegistry; {Remedy}",
            Delete(WithAnnotation(Shop, "cascade", "true"), OrderValue)
        ),
        Denies(
            "GEN-08",
            Delete(Shop, ProxyWithRegistry("shop")),
            $"metadata.name: Forbidden: 1 RestProxy still references this SchemaRegistry; {Remedy}",
            Delete(Shop, ProxyWithRegistry("other"))
        ),
        Denies(
            "GEN-08",
            Delete(Etl, OrdersOut),
            $"metadata.name: Forbidden: 1 KafkaConnector still references this KafkaConnect; {Remedy}",
            Delete(Etl.Named("crm"), OrdersOut)
        ),
        Denies(
            "GEN-101",
            Create(Etl with { Spec = Etl.Spec with { Template = NodeLogs } }),
            $"spec.template.extraVolumes[0].{HostPathForbidden}",
            Create(Etl)
        ),
        Denies(
            "GEN-101",
            Create(Shop.With(spec => spec with { Template = NodeLogs })),
            $"spec.template.extraVolumes[0].{HostPathForbidden}",
            Create(Shop)
        ),
        Denies(
            "GEN-101",
            Create(Partners.With(spec => spec with { Template = NodeLogs })),
            $"spec.template.extraVolumes[0].{HostPathForbidden}",
            Create(Partners)
        ),
        Denies(
            "GEN-13",
            Create(WithAnnotation(Etl, "pet", "cat")),
            "metadata.annotations[gitopskafka.io/pet]: Forbidden: the prefix is reserved; choose another",
            Create(Etl)
        ),
        Denies(
            "GEN-13",
            Create(WithAnnotation(Etl, "rotate", "1")),
            "metadata.annotations[gitopskafka.io/rotate]: Forbidden: " + "the prefix is reserved; choose another",
            Create(WithAnnotation(User, "rotate", "1"))
        ),
        Denies(
            "GEN-13",
            Create(WithAnnotation(Etl, "restart-for", "new-password")),
            "metadata.annotations[gitopskafka.io/restart-for]: Forbidden: the prefix is reserved; choose another",
            Create(WithAnnotation(OrdersOut, "restart-for", "new-password"))
        ),
    ];

    private static KafkaUser User => UserCases.Checkout;

    private static ObjectRef Named(string name) => new() { Name = name };

    private static RestProxy ProxyWithRegistry(string registry) =>
        Partners.With(spec => spec with { SchemaRegistryRef = Named(registry) });

    private static Resource WithAnnotation(Resource resource, string annotation, string value) =>
        resource with
        {
            Metadata = resource.Metadata with
            {
                Annotations = new Dictionary<string, string> { [$"gitopskafka.io/{annotation}"] = value },
            },
        };
}
