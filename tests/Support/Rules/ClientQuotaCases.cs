using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ClientQuotaCases
{
    private static readonly ClientQuota Quota = new() { User = ClientQuota.Default, RequestPercentage = 50 };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-176",
            Create(Own(Quota with { User = "billing" })),
            "spec.quotas[0]: Forbidden: the quotas of a named user belong in its KafkaUser",
            Create(Own(Quota with { User = "billing", ClientId = "etl" }))
        ),
        Denies(
            "KC-176",
            Create(Own(Quota, Quota)),
            "spec.quotas[1]: Forbidden: an earlier entry names the same clients",
            Create(Own(Quota, Quota with { ClientId = "etl" }))
        ),
        Denies(
            "KC-176",
            Create(Own(Quota with { ProducerByteRate = new ConfigValue("10 MB") })),
            "spec.quotas[0]: Forbidden: a byte rate must be a whole number above 0, such as 500000 or 10Mi",
            Create(Own(Quota with { ProducerByteRate = new ConfigValue("10M") }))
        ),
        Denies(
            "EK-11",
            Create(External(Quota with { User = null, Ip = "10.0.0.7" })),
            "spec.quotas[0]: Forbidden: an ip has only a connectionCreationRate",
            Create(External(new() { Ip = "10.0.0.7", ConnectionCreationRate = 5 }))
        ),
    ];

    private static KafkaCluster Own(params ClientQuota[] quotas) =>
        Prod with
        {
            Spec = Prod.Spec with { Quotas = quotas },
        };

    private static ExternalKafkaCluster External(ClientQuota quota) =>
        new()
        {
            Kind = ExternalKafkaCluster.KindName,
            Metadata = new ResourceMetadata { Name = "legacy", Namespace = "streaming" },
            Spec = new()
            {
                Connection = new() { BootstrapServers = "kafka.test:9092" },
                Mode = ManagementMode.Manage,
                Quotas = [quota],
            },
        };
}
