namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class ModeSwitchTests
{
    [Fact]
    public void Pending_rotation_does_not_let_the_switch_to_Manage_overwrite_drift_that_is_only_reported()
    {
        var cluster = World.Desired(
            """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"ExternalKafkaCluster",
             "metadata":{"name":"orders","namespace":"streaming"},
             "spec":{"connection":{"bootstrapServers":"kafka.test:9092"}}}
            """
        );
        var manifest = World.User().Manifest.ToNode();
        manifest["spec"]!["clusterRef"]!["kind"] = "ExternalKafkaCluster";
        var user = World.Desired(manifest.ToJsonString());
        var world = new World()
            .HasInGit(cluster, user)
            .Has(cluster)
            .Has(user, live =>
            {
                live["metadata"]!["annotations"]![MetadataKeys.Rotate] = "1";
                live["status"]!["conditions"] = JsonNode.Parse(
                    """[{"type":"Ready","status":"True","reason":"Observed","message":"only observed"}]"""
                );
            });
        var observed = world.Observed.WithView(
            cluster.Key,
            new UserListing(ImmutableSortedDictionary<string, UserView>.Empty)
        );

        var plan = Planner.Plan(world.Revision, observed, PlanPolicy.Default with { RestoreDrift = false });

        Assert.Equal("DriftReportOnly", Assert.Single(plan.Changes, change => change.Key == user.Key).Blocked?.Code);
    }
}
