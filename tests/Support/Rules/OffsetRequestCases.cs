using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Resources;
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

    private static readonly KafkaConnector Handled = Request("first", OffsetAction.Reset) with
    {
        Status = new KafkaConnectorStatus { OffsetRequests = [new() { Id = "first", Applied = true }] },
    };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "CT-15",
            Create(Request("first", OffsetAction.Reset, Entry)),
            "spec.offsets.offsets: Forbidden: a reset deletes all offsets; remove the list, or set action: alter",
            Create(Request("first", OffsetAction.Alter, Entry))
        ),
        Denies(
            "CT-16",
            Update(Handled, Request("first", OffsetAction.Alter, Entry)),
            "spec.offsets.id: Invalid value: \"first\": was already handled; choose a new ID",
            Update(Handled, Request("second", OffsetAction.Alter, Entry))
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
