using GitOpsKafka.Platform.Kinds.Clusters;
using static GitOpsKafka.Tests.Unit.Platform.Rules.RuleCase;
using static GitOpsKafka.Tests.Unit.Platform.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Platform.Rules;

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
                + "must be the ID of one broker or controller",
            Update(Prod, Replacing("1001"))
        ),
    ];

    private static KafkaCluster Replacing(string node) =>
        Prod with
        {
            Metadata = Prod.Metadata with
            {
                Annotations = new Dictionary<string, string> { ["gitopskafka.io/replace"] = node },
            },
        };
}
