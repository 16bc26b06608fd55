using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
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
    [InlineData("", false)]
    [InlineData("gitopskafka.io/acknowledge-data-loss: unguard", true)]
    public void Removal_of_a_guard_from_Git_with_kubectl_needs_an_acknowledgement(string annotation, bool isAllowed)
    {
        var old = FromGit(Cluster("acknowledgeDataLoss: true"), "");

        var result = RuleSet.Validate(
            new RuleInput(
                old,
                FromGit(Cluster(policy: null), annotation),
                new RelatedResourceSet([], isComplete: false)
            )
        );

        Assert.Equal(isAllowed, !result.Denials.Any(denial => denial.RuleId == "PO-14"));

        static Resource FromGit(string manifest, string annotations)
        {
            var resource = Desired(
                manifest.Replace("name: orders,", $"name: orders, annotations: {{{annotations}}},")
            ).Value;
            var labels = new Dictionary<string, string> { [MetadataKeys.Source] = "platform" };
            return resource with { Metadata = resource.Metadata with { Labels = labels } };
        }
    }

    [Theory]
    [InlineData(true, "SourceUnread")]
    [InlineData(false, null)]
    public void Loss_waits_for_the_source_of_a_drifted_cluster(bool hasDrifted, string? reason)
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

        var plan = world.Plan();

        Assert.Equal(reason, Assert.Single(plan.Changes, change => change.Key.Name == "shop.carts").Blocked?.Code);
    }
}
