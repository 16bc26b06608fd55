namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

/// <summary>
/// Tests upgrade waves in which the cluster <c>canary</c> is upgraded before the cluster <c>orders</c>.
/// </summary>
public sealed class UpgradeWavesTests
{
    private static readonly DesiredResource Old = Cluster("orders", "4.2.1", """{"after":["canary"]}""");
    private static readonly DesiredResource New = Cluster("orders", "4.3.1", """{"after":["canary"]}""");

    [Theory]
    [InlineData("4.2.1", "4.2-IV1", "True", "not all of its nodes run Kafka 4.3.1 yet")]
    [InlineData("4.3.1", "4.2-IV1", "True", "its upgrade is not finalized yet")]
    [InlineData("4.3.1", null, "True", "its upgrade is not finalized yet")]
    [InlineData("4.3.1", "4.3-IV0", "False", "its condition PartitionsHealthy is False (Checked)")]
    public void Upgrade_waits_until_its_predecessor_is_complete(
        string version,
        string? metadataVersion,
        string isHealthy,
        string waitReason
    )
    {
        var blocked = BlockOf(
            Upgrading().Has(Cluster("canary", "4.3.1", "{}"), WithStatus(version, metadataVersion, isHealthy))
        );

        Assert.Equal(
            new BlockReason(
                "UpgradeWaits",
                $"KafkaCluster canary must be upgraded first (spec.upgrade.after), but {waitReason}; "
                    + "this upgrade will start automatically afterward"
            ),
            blocked
        );
    }

    [Fact]
    public void Upgrade_proceeds_once_its_predecessor_is_complete() =>
        Assert.Null(BlockOf(Upgrading().Has(Cluster("canary", "4.3.1", "{}"), WithStatus("4.3.1", "4.3-IV0", "True"))));

    [Theory]
    [InlineData("False", "ErrorBudgetBurning", true)]
    [InlineData("False", "ErrorBudgetExhausted", false)]
    [InlineData("Unknown", "NoCanaryData", false)]
    public void Upgrade_waits_only_for_a_current_service_level_fault(string status, string reason, bool waits)
    {
        var world = Upgrading()
            .Has(Cluster("canary", "4.3.1", "{}"), json =>
            {
                WithStatus("4.3.1", "4.3-IV0", "True")(json);
                json["status"]!["conditions"]![1] = JsonNode.Parse(
                    $$"""{"type":"SlaHealthy","status":"{{status}}","reason":"{{reason}}","message":"measured"}"""
                );
            });

        Assert.Equal(waits, BlockOf(world) is not null);
    }

    [Fact]
    public void Upgrade_waits_for_a_predecessor_that_does_not_exist() =>
        Assert.Contains("it does not exist", BlockOf(Upgrading())?.Explanation, StringComparison.Ordinal);

    /// <summary>Write access to one namespace must not reveal what another namespace contains.</summary>
    [Theory]
    [InlineData("streaming", "True", null)]
    [InlineData("streaming", "False", "its condition PartitionsHealthy is False (Checked)")]
    [InlineData(
        "payments",
        "True",
        "it does not exist or its spec.upgrade.visibleTo does not include namespace streaming"
    )]
    [InlineData(
        "payments",
        "False",
        "it does not exist or its spec.upgrade.visibleTo does not include namespace streaming"
    )]
    public void Predecessor_in_another_namespace_must_be_visible_to_the_waiting_cluster(
        string visibleTo,
        string isHealthy,
        string? waitReason
    )
    {
        var canary = Cluster("canary", "4.3.1", $$"""{"visibleTo":["{{visibleTo}}"]}""", "staging");
        var world = new World()
            .HasInGit(Cluster("orders", "4.3.1", """{"after":["staging/canary"]}"""))
            .Has(Old)
            .HasNodesOf(Old)
            .Has(canary, WithStatus("4.3.1", "4.3-IV0", isHealthy));

        Assert.Equal(
            waitReason is null
                ? null
                : "KafkaCluster staging/canary must be upgraded first (spec.upgrade.after), but "
                    + $"{waitReason}; this upgrade will start automatically afterward",
            BlockOf(world)?.Explanation
        );
    }

    [Fact]
    public void Upgrade_order_does_not_block_the_deletion_of_either_cluster()
    {
        var canary = Cluster("canary", "4.3.1", "{}");

        Assert.Null(BlockOf(new World().HasInGit(canary).Has(canary).Has(Old).ApprovesDeletionOf(Old)));
        Assert.Null(
            Assert
                .Single(Upgrading().Has(canary).ApprovesDeletionOf(canary).Plan().Changes, change =>
                    change.Key == canary.Key
                )
                .Blocked
        );
    }

    [Theory]
    [InlineData("""{"finalize":"Manual"}""", false)]
    [InlineData("""{"finalize":"Manual","soak":"24h"}""", true)]
    public void Predecessor_with_manual_finalization_needs_no_approval_unless_it_has_a_soak_time(
        string upgrade,
        bool isWaitedFor
    ) =>
        Assert.Equal(
            isWaitedFor,
            BlockOf(Upgrading().Has(Cluster("canary", "4.3.1", upgrade), WithStatus("4.3.1", "4.2-IV1", "True")))
                is not null
        );

    [Fact]
    public void Only_upgrades_wait_for_a_predecessor()
    {
        var plain = World.Cluster();

        Assert.Null(BlockOf(new World().HasInGit(New)));
        Assert.Null(BlockOf(new World().HasInGit(Old).Has(plain).HasNodesOf(plain)));
        Assert.Null(BlockOf(new World().HasInGit(Old).Has(New).HasNodesOf(New)));
    }

    [Fact]
    public void Upgrade_that_was_already_requested_does_not_wait() => Assert.Null(Upgrading().PlanOf(New).Blocked);

    private static World Upgrading() => new World().HasInGit(New).Has(Old).HasNodesOf(Old);

    private static BlockReason? BlockOf(World world) =>
        Assert.Single(world.Plan().Changes, change => change.Key == World.OrdersCluster).Blocked;

    private static DesiredResource Cluster(string name, string version, string upgrade, string @namespace = "streaming")
    {
        var json = World.Cluster(version: version).Manifest.ToNode();
        json["metadata"]!["name"] = name;
        json["metadata"]!["namespace"] = @namespace;
        json["spec"]!["upgrade"] = JsonNode.Parse(upgrade);
        return World.Desired(json.ToJsonString());
    }

    private static Action<JsonObject> WithStatus(string version, string? metadataVersion, string isHealthy) =>
        json =>
        {
            json["status"]!["version"] = version;
            json["status"]!["metadataVersion"] = metadataVersion;
            json["status"]!["conditions"] = JsonNode.Parse(
                $$"""
                [{"type":"Ready","status":"True","reason":"AllNodesReady","message":"6 nodes are ready"},
                 {"type":"PartitionsHealthy","status":"{{isHealthy}}","reason":"Checked","message":"as told"},
                 {"type":"Blocked","status":"True","reason":"FinalizeNotApproved","message":"approve it"}]
                """
            );
        };
}
