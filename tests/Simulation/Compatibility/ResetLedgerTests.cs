using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Simulation.Groups;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Compatibility;

/// <summary>Tests the conversion of the ConfigMaps in which releases before 0.2.0 recorded offset resets.</summary>
public sealed class ResetLedgerTests
{
    private const string Untouched = "50 50 50";

    private const string Resets = """
        [{"id": "first", "state": "Applied", "time": "2025-12-01T00:00:00Z"},
         {"id": "late", "state": "Expired", "time": "2025-12-02T00:00:00Z"}]
        """;

    private static readonly ObjectKey Ledger = new(ResourceType.ConfigMaps, "streaming", "gitopskafka-resets-1");

    [Fact]
    public void Converted_reset_does_not_run_when_its_id_returns() =>
        Run(async group =>
        {
            await group.CommitAsync(spec: null);
            await CreateLedgerAsync(group, "legacy", Resets);
            await WaitAsync(group);

            Assert.False(HasLedger(group));
            Assert.Equal(["first Succeeded", "late Expired"], RecordsOf(group));

            await group.CommitAsync(Reset("first"));
            Assert.Equal(("GroupReady", Untouched), (group.Reason, group.Offsets));

            await group.CommitAsync(Reset("second"));
            Assert.Equal("0 0 0", group.Offsets);
        });

    [Fact]
    public void Started_reset_that_is_no_longer_requested_gets_a_result() =>
        Run(async group =>
        {
            const string Started = """
                [{"id": "first", "state": "Started", "time": "2025-12-01T00:00:00Z",
                  "moves": [{"topic": "removed", "partition": 0, "from": 50, "to": 0}]}]
                """;
            await group.CommitAsync(spec: null);
            await CreateLedgerAsync(group, "legacy", Started);

            await WaitAsync(group, minutes: 5);

            Assert.Equal(["first Unconfirmed"], RecordsOf(group));
        });

    [Fact]
    public void Ledger_concludes_a_reset_that_is_already_waiting() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await WaitAsync(group);

            await CreateLedgerAsync(group, "legacy", Resets);
            await WaitAsync(group);
            group.StopMember();
            await WaitAsync(group, minutes: 7);

            Assert.Equal(("GroupReady", Untouched), (group.Reason, group.Offsets));
        });

    [Fact]
    public void Ledger_gives_a_withdrawn_reset_another_record() =>
        Run(async group =>
        {
            group.StartMember();
            await group.PushAsync(Reset("first"));
            await WaitAsync(group);
            await group.CommitAsync("");
            await WaitAsync(group);
            group.StopMember();

            await CreateLedgerAsync(group, "legacy", Resets);
            await WaitAsync(group);
            await group.CommitAsync(Reset("first"));

            Assert.Equal(["first Succeeded", "first Withdrawn", "late Expired"], RecordsOf(group));
            Assert.Equal(("GroupReady", Untouched), (group.Reason, group.Offsets));
        });

    [Theory]
    [InlineData("renamed", Resets)]
    [InlineData("legacy", "edited")]
    public void Ledger_that_cannot_be_converted_stays_and_its_reset_needs_an_approval(string cluster, string resets) =>
        Run(async group =>
        {
            await group.CommitAsync(spec: null);
            await CreateLedgerAsync(group, cluster, resets);

            await group.PushAsync(Reset("first"));
            await WaitAsync(group);

            Assert.Equal(("ApprovalRequired", Untouched), (group.Reason, group.Offsets));
            Assert.Contains(Ledger.Name, group.Live!.FindCondition("Ready")!.Value.Message, StringComparison.Ordinal);
            Assert.True(HasLedger(group));
        });

    private static Task CreateLedgerAsync(GroupPlatform group, string cluster, string resets)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "ConfigMap",
            ["metadata"] = new JsonObject
            {
                ["name"] = Ledger.Name,
                ["namespace"] = Ledger.Namespace,
                ["labels"] = new JsonObject { ["gitopskafka.io/cluster"] = "resets.gitopskafka" },
            },
            ["data"] = new JsonObject
            {
                ["cluster"] = $"ExternalKafkaCluster/streaming/{cluster}",
                ["group"] = Group,
                ["resets"] = resets,
            },
        };
        return group.Platform.Environment.Kubernetes.CreateAsync(KubeObject.Of(Ledger.Type, json), default);
    }

    private static bool HasLedger(GroupPlatform group) =>
        group.Platform.Environment.Kubernetes.Store.Find(Ledger) is not null;

    private static IEnumerable<string> RecordsOf(GroupPlatform group) =>
        group
            .Platform.Environment.Kubernetes.Store.List(ResourceType.KafkaOperations, null)
            .Items.Select(live => KafkaOperation.Read(live)!)
            .Select(record => $"{record.Spec.Request} {record.Status.Phase}")
            .Order(StringComparer.Ordinal);

    private static Task WaitAsync(GroupPlatform group, int minutes = 2) =>
        group.Platform.WaitAsync(TimeSpan.FromMinutes(minutes));
}
