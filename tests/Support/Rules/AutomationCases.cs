using GitOpsKafka.Core.Kinds.Clusters;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class AutomationCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-169",
            Create(Replacing("1")),
            "metadata.annotations[gitopskafka.io/replace]: Forbidden: "
                + "belongs to a one-time operation on an existing cluster; remove it",
            Update(Prod, Replacing("1"))
        ),
        Denies(
            "KC-169",
            Update(Prod, Replacing("1,2")),
            "metadata.annotations[gitopskafka.io/replace]: Invalid value: \"1,2\": "
                + "must be the ID of one broker or controller, with an optional suffix after a colon",
            Update(Prod, Replacing("1001:2027-01-10"))
        ),
        Denies(
            "KC-170",
            Create(Growing("50Gi")),
            "spec.brokers.storage.volumes[0].growth.maxSize: Invalid value: \"50Gi\": must be at least the size of 100Gi",
            Create(Growing("100Gi"))
        ),
    ];

    private static KafkaCluster Growing(string maxSize)
    {
        var volume = new Volume
        {
            Size = Quantity.Parse("100Gi"),
            Growth = new() { MaxSize = Quantity.Parse(maxSize) },
        };
        var brokers = Prod.Spec.Brokers with { Storage = new() { Volumes = [volume] } };
        return Prod with { Spec = Prod.Spec with { Brokers = brokers } };
    }

    private static KafkaCluster Replacing(string node) =>
        Prod with
        {
            Metadata = Prod.Metadata with
            {
                Annotations = new Dictionary<string, string> { ["gitopskafka.io/replace"] = node },
            },
        };
}
