namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>
/// Tests generated objects that differ from the current rendering although the cluster's manifest has not changed.
/// </summary>
public sealed class OlderRenderingTests
{
    private const string OwnEntry =
        """{"manager":"gitopskafka","operation":"Apply","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:start.sh":{}},"f:spec":{"f:replicas":{}}}}""";

    private const string ForeignEntry =
        """{"manager":"kubectl-edit","operation":"Update","fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:start.sh":{}}}}""";

    [Fact]
    public void Script_of_an_earlier_release_is_not_drift_and_is_replaced_in_report_only_mode()
    {
        var change = Plan(ResourceType.ConfigMaps, OwnEntry, json => json["data"]!["start.sh"] = "exec kafka");

        Assert.Equal(ChangeOperation.Update, change.Operation);
        Assert.IsType<Cause.FromCommit>(change.Cause);
        Assert.Null(change.Blocked);
        Assert.Equal(
            ["ConfigMap/streaming/orders-brokers-config: data[start.sh]"],
            change.Deltas.Select(delta => delta.Path)
        );
    }

    [Fact]
    public void Manually_edited_script_is_drift() =>
        Assert.Equal(
            "DriftReportOnly",
            Plan(ResourceType.ConfigMaps, ForeignEntry, json => json["data"]!["start.sh"] = "exec kafka").Blocked?.Code
        );

    [Fact]
    public void Manually_removed_field_is_drift() =>
        Assert.Equal(
            "DriftReportOnly",
            Plan(ResourceType.ConfigMaps, OwnEntry, json => json["data"]!.AsObject().Remove("start.sh")).Blocked?.Code
        );

    [Fact]
    public void Changed_replica_count_is_drift_even_if_the_API_server_records_no_other_manager() =>
        Assert.Equal(
            "DriftReportOnly",
            Plan(ResourceType.StatefulSets, OwnEntry, json => json["spec"]!["replicas"] = 2).Blocked?.Code
        );

    [Fact]
    public void Stricter_rules_do_not_block_the_new_rendering_of_an_adopted_cluster()
    {
        var cluster = World.Cluster(config: """{"num.io.threads":"0"}""");
        var world = new World().HasUnmanaged(cluster);
        Assert.Equal("RulesBroken", Assert.Single(world.Plan().Changes).Blocked?.Code);

        var change = Plan(
            world.MarkAdopted(World.OrdersCluster).HasNodesOf(cluster),
            ResourceType.ConfigMaps,
            OwnEntry,
            json => json["data"]!["start.sh"] = "exec kafka"
        );

        Assert.Equal((ChangeOperation.Update, null), (change.Operation, change.Blocked));
    }

    private static Change Plan(ResourceType type, string managedBy, Action<JsonObject> edit) =>
        Plan(
            new World().HasInGit(World.Cluster()).Has(World.Cluster()).HasNodesOf(World.Cluster()),
            type,
            managedBy,
            edit
        );

    /// <summary>Edits the brokers' object of the given type and plans with drift set to report only.</summary>
    private static Change Plan(World world, ResourceType type, string managedBy, Action<JsonObject> edit)
    {
        world.Edit(
            key => key.Type == type && key.Name.StartsWith("orders-brokers", StringComparison.Ordinal),
            json =>
            {
                edit(json);
                json["metadata"]!["managedFields"] = JsonNode.Parse($"[{managedBy}]");
            }
        );
        return Assert.Single(world.Plan(PlanPolicy.Default with { RestoreDrift = false }).Changes);
    }
}
