using GitOpsKafka.Core.Kinds.Connectors;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class OffsetRequestCases
{
    private static readonly RequestedOffset Entry = new()
    {
        Partition = FreeFormObject.Parse("""{"table": "orders"}"""),
    };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "CT-15",
            Create(Request("first", OffsetAction.Reset, Entry)),
            "spec.offsets.offsets: Forbidden: a reset deletes all offsets; remove the list, or set action: alter",
            Create(Request("first", OffsetAction.Alter, Entry))
        ),
    ];

    private static KafkaConnector Request(string id, OffsetAction action, params RequestedOffset[] offsets) =>
        OrdersIn with
        {
            Spec = OrdersIn.Spec with
            {
                Offsets = new OffsetRequest
                {
                    Id = id,
                    Action = action,
                    Offsets = offsets,
                },
            },
        };
}
