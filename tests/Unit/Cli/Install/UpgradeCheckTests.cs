using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Unit.Compatibility;
using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

/// <summary>An upgrade stops before its first write if it could not continue an operation.</summary>
public sealed class UpgradeCheckTests : InstallTestBase
{
    [Theory]
    [InlineData("install", "offset-resets", "KafkaGroup/streaming/waiting: the offset reset replay waits")]
    [InlineData("install", "delayed-deletion", "remedy: wait until it is deleted")]
    [InlineData($"bootstrap --repo {Repository}", "offset-resets", "remedy: stop the consumers")]
    [InlineData("check-upgrade -n payments,streaming", "delayed-deletion", "KafkaTopic/streaming/carts")]
    public async Task Command_refuses_and_changes_nothing(string command, string operation, string message)
    {
        await SucceedAsync("install");
        foreach (var live in new Release("71dfeb77").ReadOperation(operation).Where(IsResource))
            Cluster.Objects[live.Key] = live;
        Cluster.Writes.Clear();

        var result = await RunAsync(command);

        Assert.Contains(message, result.Output, StringComparison.Ordinal);
        Assert.Equal(1, result.Code);
        Assert.Empty(Cluster.Writes);
        await SucceedAsync("check-upgrade -n payments");
    }

    [Fact]
    public async Task Cluster_without_the_CRDs_passes() =>
        Assert.StartsWith("passed", (await SucceedAsync("check-upgrade -A")).Output, StringComparison.Ordinal);

    [Theory]
    [InlineData("71dfeb77", "drain")]
    [InlineData("71dfeb77", "migration")]
    [InlineData("523cb95e", "offset-resets")]
    [InlineData("523cb95e", "delayed-deletion")]
    public void Operation_that_this_release_continues_passes(string release, string operation) =>
        Assert.Empty(UpgradeCheck.Find(new Release(release).ReadOperation(operation)));

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public void Platform_at_rest_passes(string release) =>
        Assert.Empty(UpgradeCheck.Find(new Release(release).ReadObjects()));

    [Theory]
    [InlineData("71dfeb77", null, true)]
    [InlineData("71dfeb77", "2027-01", false)]
    [InlineData("523cb95e", null, false)]
    public void Rotation_must_finish_unless_its_password_has_a_revision(string release, string? done, bool mustFinish)
    {
        var user = Edit(release, "KafkaUser", "checkout", json =>
        {
            json["metadata"]!["annotations"]![MetadataKeys.Rotate] = "2027-01";
            json["status"]!["rotation"] = done;
        });

        Assert.Equal(mustFinish, UpgradeCheck.Find([user]).Count == 1);
    }

    [Theory]
    [InlineData("HandoverPending", true)]
    [InlineData("DeletionProtected", false)]
    public void Handover_without_a_removal_status_must_finish(string reason, bool mustFinish)
    {
        var condition = JsonSerializer.SerializeToNode(
            new
            {
                type = "Blocked",
                status = "True",
                reason,
                message = "text",
            }
        );
        var topic = Edit("71dfeb77", "KafkaTopic", "orders.v1", json =>
            json["status"]!["conditions"]!.AsArray().Add(condition)
        );

        Assert.Equal(mustFinish, UpgradeCheck.Find([topic]).Count == 1);
    }

    [Theory]
    [InlineData("Reconciling", "ConfigurationPending", true)]
    [InlineData("Stalled", "RefusedByKafka", true)]
    [InlineData("Reconciling", "NodesNotReady", false)]
    public void Configuration_that_only_an_annotation_records_must_finish(string type, string reason, bool mustFinish)
    {
        var condition = JsonNode.Parse($$"""{"type": "{{type}}", "status": "True", "reason": "{{reason}}"}""");
        var cluster = Edit("523cb95e", "KafkaCluster", "audit", json =>
            json["status"]!["conditions"] = new JsonArray(condition)
        );

        Assert.Equal(mustFinish, UpgradeCheck.Find([cluster]).Count == 1);
    }

    [Theory]
    [InlineData("false", """{"value": "drain=1"}""", false)]
    [InlineData("true", """{"value": "drain=1"}""", true)]
    [InlineData("false", """{"value": "drain=1", "result": {"phase": "Succeeded"}}""", true)]
    public void Rebalance_must_finish_if_it_is_canceled_or_has_its_result(string cancel, string state, bool mustFinish)
    {
        var record = new Release("523cb95e")
            .ReadOperation("requested-drain")
            .Single(live => live.Key.Type == ResourceType.KafkaOperations)
            .ToNode();
        record["metadata"]!["annotations"] = new JsonObject { [KafkaOperation.CancelAnnotation] = cancel };
        record["status"]!["state"] = state;

        Assert.Equal(mustFinish, UpgradeCheck.Find([KubeObject.Of(ResourceType.KafkaOperations, record)]).Count == 1);
    }

    private static bool IsResource(KubeObject live) => live.Key.Type.Group == ResourceKinds.Group;

    private static KubeObject Edit(string release, string kind, string name, Action<JsonObject> edit)
    {
        var live = new Release(release)
            .ReadObjects()
            .Single(item => item.Key.Type.Kind == kind && item.Key.Name == name);
        var json = live.ToNode();
        edit(json);
        return KubeObject.Of(live.Key.Type, json);
    }
}
