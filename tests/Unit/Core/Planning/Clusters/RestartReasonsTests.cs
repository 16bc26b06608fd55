using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class RestartReasonsTests
{
    [Fact]
    public void Settings_that_need_a_restart_are_named_with_their_values() =>
        Assert.Equal(
            [
                "a newer template",
                "spec.config[queued.max.requests] 500 → 800",
                "spec.config[broker.session.timeout.ms] <default> → 9000",
            ],
            ReasonsOf(
                ["a newer template", "spec.config"],
                Delta("queued.max.requests", "500", "800"),
                Delta("num.io.threads", "8", "16"),
                Delta("broker.session.timeout.ms", null, "\"9000\"")
            )
        );

    [Fact]
    public void Generic_reason_remains_if_no_changed_setting_needs_a_restart() =>
        Assert.Equal(
            ["spec.config"],
            ReasonsOf(["spec.config"], Delta("num.io.threads", "8", "16"), new FieldDelta("spec.config", null, null))
        );

    [Fact]
    public void Setting_is_not_a_reason_if_the_nodes_already_have_it() =>
        Assert.Equal(
            ["version 4.2.0 → 4.2.1"],
            ReasonsOf(["version 4.2.0 → 4.2.1"], Delta("queued.max.requests", "500", "800"))
        );

    /// <summary>In KRaft mode, a new metadata version restarts no node.</summary>
    [Fact]
    public void Protocol_version_is_a_reason_only_with_ZooKeeper()
    {
        var raised = new FieldDelta("status.metadataVersion", Json("\"3.8-IV0\""), Json("\"3.9-IV0\""));

        Assert.Equal(["spec.config"], ReasonsOf(["spec.config"], raised));
        Assert.Equal(
            ["inter.broker.protocol.version 3.8-IV0 → 3.9-IV0"],
            RestartReasons.Of((KafkaCluster)World.InZooKeeper().Value, ["spec.config"], [raised]).AsEnumerable()
        );
    }

    [Fact]
    public void Long_values_are_omitted() =>
        Assert.Equal(
            ["spec.config[early.start.listeners]"],
            ReasonsOf(["spec.config"], Delta("early.start.listeners", null, $"\"{new string('x', 61)}\""))
        );

    private static string[] ReasonsOf(string[] reasons, params FieldDelta[] deltas) =>
        [.. RestartReasons.Of((KafkaCluster)World.Cluster().Value, [.. reasons], [.. deltas])];

    private static FieldDelta Delta(string setting, string? before, string? after) =>
        new($"spec.config[{setting}]", Json(before), Json(after));

    private static JsonElement? Json(string? text) => text is null ? null : JsonElement.Parse(text);
}
