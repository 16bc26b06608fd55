using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Unit.Platform.Planning;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Tests that an edit of a cluster with kubectl does not lift the guard that Git declares.</summary>
public sealed class DriftedGuardTests
{
    private const string Month = "config: {retention.ms: 2592000000}";
    private const string Day = "config: {retention.ms: 86400000}";

    private static readonly ResourceKey Owner = ResourceKey.Of("GitSource", "gitopskafka", "owner");

    [Theory]
    [InlineData("policies")]
    [InlineData("tenants")]
    public void Request_names_the_guard_from_Git(string field)
    {
        var cluster = Cluster("acknowledgeDataLoss: true, scope: Tenant");
        var platform = new PolicyPlatform();
        platform.World.Has(Desired(cluster), json => json["spec"]!.AsObject().Remove(field));

        var creation = platform.ChangeOf("shop.carts", cluster + Topic("shop.carts", spec: Day));

        Assert.Equal("policy \"standard\"", creation.Guard);
    }

    [Theory]
    [InlineData(true, true, DataLossGuard.DataLossNotAcknowledged)]
    [InlineData(true, false, null)]
    [InlineData(false, true, null)]
    public void Drifted_cluster_of_an_unread_source_counts_as_guarded(bool hasDrifted, bool isUnread, string? reason)
    {
        var cluster = Desired(Cluster(policy: null));
        var world = new World().Has(Desired(Topic("shop.carts", spec: Month))).Has(cluster);
        var accepted = Acceptance.None.After(cluster, world.GetLive(cluster.Key));
        world.Has(cluster, json =>
        {
            json["metadata"]!["labels"]![MetadataKeys.Source] = MetadataKeys.SourceLabelOf(Owner);
            json["status"]![Acceptance.StatusField] = $"{(hasDrifted ? accepted with { Spec = "0:other" } : accepted)}";
        });
        world.HasInGit(Desired(Topic("shop.carts", spec: Day)));
        var observed = world.Observed with { Others = new OtherSources([], isUnread ? [Owner] : []) };

        var plan = Planner.Plan(world.Revision, observed, PlanPolicy.Default);

        Assert.Equal(reason, Assert.Single(plan.Changes, change => change.Key.Name == "shop.carts").Blocked?.Code);
    }
}
