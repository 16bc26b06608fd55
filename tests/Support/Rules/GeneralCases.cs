using GitOpsKafka.Core.Kinds.Clusters;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class GeneralCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "GEN-01",
            Create(Prod.Named("Kafka.Prod")),
            "metadata.name: Invalid value: \"Kafka.Prod\": must be a DNS-1035 label of at most 40 characters",
            Create(Prod.Named(new string('a', 40)))
        ),
        Denies(
            "GEN-01",
            Create(Prod.Named(new string('a', 41))),
            $"metadata.name: Invalid value: \"{new string('a', 41)}\": "
                + "must be a DNS-1035 label of at most 40 characters",
            Create(Prod.Named("a"))
        ),
        Denies(
            "GEN-01",
            Create(Prod.Named("prod-")),
            "metadata.name: Invalid value: \"prod-\": must be a DNS-1035 label of at most 40 characters",
            Create(Prod.Named("prod-0"))
        ),
        Denies(
            "GEN-01",
            Create(Prod.Named("1prod")),
            "metadata.name: Invalid value: \"1prod\": must be a DNS-1035 label of at most 40 characters",
            Create(Prod.Named("zone"))
        ),
        Denies(
            "GEN-02",
            Update(Orders, Orders.InCluster("staging")),
            "spec.clusterRef.name: Forbidden: is immutable; restore the value, and declare a second resource for the other server",
            Update(Orders, Orders)
        ),
        Warns(
            "GEN-03",
            Create(Orders.InCluster("prood"), Prod),
            "spec.clusterRef.name: Not found: \"prood\": no KafkaCluster \"prood\" in namespace "
                + "\"streaming\"; this resource waits until it exists",
            Create(Orders.InCluster("prood"))
        ),
        Warns(
            "GEN-03",
            Create(Orders.InCluster("prood"), Prod) with
            {
                IsFromGit = true,
            },
            "spec.clusterRef.name: Not found: \"prood\": no KafkaCluster \"prood\" in namespace "
                + "\"streaming\"; this resource waits until it exists",
            Create(Orders.InCluster("prood"), Orders.Named("payments")) with
            {
                IsFromGit = true,
            }
        ),
        Denies(
            "GEN-05",
            Create(Prod.Brokers(Prod.Spec.Brokers with { Resources = Memory("8Gi", "4Gi") })),
            "spec.brokers.resources.requests.memory: Invalid value: \"8Gi\": must not exceed limits.memory 4Gi",
            Create(Prod.Brokers(Prod.Spec.Brokers with { Resources = Memory("4096Mi", "4Gi") }))
        ),
        Denies(
            "GEN-05",
            Create(Prod.Brokers(Prod.Spec.Brokers with { Resources = Cpu("1500m", "1") })),
            "spec.brokers.resources.requests.cpu: Invalid value: \"1500m\": must not exceed limits.cpu 1",
            Create(Prod.Brokers(Prod.Spec.Brokers with { Resources = Cpu("1000m", "1") }))
        ),
        Denies(
            "GEN-07",
            Delete(Prod with { Spec = Prod.Spec with { DeletionProtection = true } }),
            "spec.deletionProtection: Forbidden: set it to false before deleting",
            Delete(Prod)
        ),
        Denies(
            "GEN-08",
            Delete(Prod, Orders, Orders.Named("payments")),
            "metadata.name: Forbidden: 2 KafkaTopics still reference this cluster; "
                + "delete them first or set annotation gitopskafka.io/cascade: \"true\"",
            Delete(
                Prod with
                {
                    Metadata = Prod.Metadata with
                    {
                        Annotations = new Dictionary<string, string> { ["gitopskafka.io/cascade"] = "true" },
                    },
                },
                Orders
            )
        ),
        Denies(
            "GEN-08",
            Delete(Prod, Orders),
            "metadata.name: Forbidden: 1 KafkaTopic still references this cluster; "
                + "delete them first or set annotation gitopskafka.io/cascade: \"true\"",
            Delete(
                Prod,
                Orders with
                {
                    Metadata = Orders.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch },
                }
            )
        ),
        Denies(
            "GEN-08",
            Delete(Prod, Orders),
            "metadata.name: Forbidden: 1 KafkaTopic still references this cluster; "
                + "delete them first or set annotation gitopskafka.io/cascade: \"true\"",
            Delete(Prod, Dev with { Spec = Dev.Spec with { Upgrade = new UpgradePolicy { After = ["prod"] } } })
        ),
        Denies(
            "GEN-09",
            Create(WithAnnotation("paused", "yes")),
            "metadata.annotations[gitopskafka.io/paused]: Invalid value: \"yes\": must be \"true\" or \"false\"",
            Create(WithAnnotation("paused", "true"))
        ),
        Denies(
            "GEN-09",
            Create(WithAnnotation("cascade", "yes")),
            "metadata.annotations[gitopskafka.io/cascade]: Invalid value: \"yes\": must be \"true\" or \"false\"",
            Create(WithAnnotation("cascade", "true"))
        ),
        Denies(
            "GEN-09",
            Create(WithAnnotation("hold", "prod-brokers-1,brokers-2")),
            "metadata.annotations[gitopskafka.io/hold]: Invalid value: \"prod-brokers-1,brokers-2\": "
                + "must be a comma-separated list of this cluster's pods, such as orders-brokers-1",
            Create(WithAnnotation("hold", "prod-brokers-1, prod-controllers-2"))
        ),
        Denies(
            "GEN-13",
            Create(WithAnnotation("finalize", "4.3.0")),
            "metadata.annotations[gitopskafka.io/finalize]: Forbidden: remove it if it has been used, and otherwise "
                + "replace it with \"gitopskafka.io/approve: finalize=4.3.0 until YYYY-MM-DD\"",
            Create(WithAnnotation("approve", "finalize=4.3.0 until 2099-01-01"))
        ),
        Denies(
            "GEN-09",
            Create(WithAnnotation("rotate-ca", "cluster,client")),
            "metadata.annotations[gitopskafka.io/rotate-ca]: Invalid value: \"cluster,client\": "
                + "must be cluster, clients, or both separated by a comma",
            Create(WithAnnotation("rotate-ca", "cluster:2027-01, clients"))
        ),
        Warns(
            "GEN-10",
            Create(Orders.Set(("message.downconversion.enable", "false")), Prod.Version("3.9.2")),
            "spec.config[message.downconversion.enable]: is removed in Kafka 4.0; remove it before you upgrade",
            Create(Orders.Set(("message.downconversion.enable", "false")))
        ),
        Warns(
            "GEN-11",
            Create(Prod.WithException("KC-016")),
            "rule KC-016 is waived until 2099-12-31; the owner is \"team-streaming\"",
            Create(Prod)
        ),
        Warns(
            "GEN-11",
            Create(Prod.WithException("KC-016")) with
            {
                Time = new DateTimeOffset(2100, 1, 1, 0, 0, 0, TimeSpan.Zero),
            },
            "the exception for rule KC-016 expired on 2099-12-31; "
                + "fix the violation and remove the exception, or ask \"team-streaming\" to extend it",
            Create(Prod)
        ),
        Denies(
            "GEN-11",
            Create(Prod.WithException("KC-104")),
            $"spec.exceptions[0].rule: Unsupported value: \"KC-104\": {Print.Supported(SeverityPolicy.WaivableRules)}",
            Create(Prod.WithException("KC-016"))
        ),
        Denies(
            "GEN-11",
            Create(WithExceptionUntil("2027-02-29")),
            "spec.exceptions[0].until: Invalid value: \"2027-02-29\": must be a date such as 2027-03-31",
            Create(WithExceptionUntil("2028-02-29"))
        ),
        Denies(
            "GEN-13",
            Create(WithLabel(Prod, "gitopskafka.io/cluster")),
            "metadata.labels[gitopskafka.io/cluster]: Forbidden: the prefix is reserved; choose another",
            Create(WithLabel(Prod, "gitopskafka.io/source"))
        ),
        Denies(
            "GEN-13",
            Create(
                Orders with
                {
                    Metadata = Orders.Metadata with
                    {
                        Annotations = new Dictionary<string, string> { ["gitopskafka.io/pet"] = "cat" },
                    },
                }
            ),
            "metadata.annotations[gitopskafka.io/pet]: Forbidden: the prefix is reserved; choose another",
            Create(
                Orders with
                {
                    Metadata = Orders.Metadata with
                    {
                        Annotations = new Dictionary<string, string> { ["example.com/pet"] = "cat" },
                    },
                }
            )
        ),
        Denies(
            "GEN-13",
            Create(
                Orders with
                {
                    Metadata = Orders.Metadata with
                    {
                        Annotations = new Dictionary<string, string> { ["gitopskafka.io/rotate-ca"] = "cluster" },
                    },
                }
            ),
            "metadata.annotations[gitopskafka.io/rotate-ca]: Forbidden: the prefix is reserved; choose another",
            Create(
                Prod with
                {
                    Metadata = Prod.Metadata with
                    {
                        Annotations = new Dictionary<string, string>
                        {
                            ["gitopskafka.io/rotate-ca"] = "cluster",
                            ["gitopskafka.io/cluster-ca-secret"] = "our-ca",
                        },
                    },
                }
            )
        ),
        Denies(
            "KC-139",
            Update(Prod, WithRebalanceAnnotation("sideways")),
            "metadata.annotations[gitopskafka.io/rebalance]: Invalid value: \"sideways\": "
                + "must be all, or name brokers, such as drain=3 or fill=4,5, with an optional suffix after a colon",
            Update(Prod, WithRebalanceAnnotation("drain=2:ticket-17"))
        ),
        Denies(
            "KC-139",
            Create(WithRebalanceAnnotation("all")),
            "metadata.annotations[gitopskafka.io/rebalance]: Forbidden: "
                + "requests a one-time operation on an existing cluster; "
                + "remove it, and run gitopskafka rebalance apply instead",
            Update(Prod, WithRebalanceAnnotation("all"))
        ),
    ];

    private static ComputeResources Cpu(string request, string limit) =>
        new()
        {
            Requests = new ResourceAmounts { Cpu = Quantity.Parse(request) },
            Limits = new ResourceAmounts { Cpu = Quantity.Parse(limit) },
        };

    private static KafkaCluster WithExceptionUntil(string date) =>
        Prod with
        {
            Spec = Prod.Spec with { Exceptions = [Waiver("KC-016") with { Until = date }] },
        };

    private static KafkaCluster WithRebalanceAnnotation(string value) => WithAnnotation("rebalance", value);

    private static KafkaCluster WithAnnotation(string name, string value) =>
        Prod with
        {
            Metadata = Prod.Metadata with
            {
                Annotations = new Dictionary<string, string> { [$"gitopskafka.io/{name}"] = value },
            },
        };

    private static KafkaCluster WithLabel(KafkaCluster cluster, string label) =>
        cluster with
        {
            Metadata = cluster.Metadata with { Labels = new Dictionary<string, string> { [label] = "x" } },
        };
}
