using GitOpsKafka.Tests.Support.Admission;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Tests how the planner and the webhook add up topics. Each partition here reserves 6 GiB.</summary>
public sealed class StorageBudgetTests
{
    private static readonly string Carts = LimitedTopic("shop.carts", 2);

    [Fact]
    public void Commit_whose_topics_exceed_a_budget_together_is_rejected()
    {
        var platform = new PolicyPlatform().Has(Budget(18) + Carts);

        var revision = platform.Read(Budget(18) + Carts + LimitedTopic("shop.orders", 2));

        Assert.Contains("[PO-08]", $"{Assert.Single(revision.Errors)}");
        Assert.Empty(platform.Read(Budget(18) + Carts + LimitedTopic("shop.orders")).Errors);
    }

    [Fact]
    public void Rejected_commit_names_the_largest_topics_of_the_tenant()
    {
        var topics = Carts + LimitedTopic("shop.orders", 3) + LimitedTopic("web.visits", 3);

        var revision = new PolicyPlatform().Read(Budget(18, "Tenant") + topics);

        Assert.Contains(
            "the topics of tenant shop reserve 30Gi, and the largest are shop.orders (18Gi), shop.carts (12Gi) [PO-08]",
            string.Join('\n', revision.Warnings)
        );
    }

    [Theory]
    [InlineData("Tenant", "exceeds the remaining 6Gi of the storage budget")]
    [InlineData("All", "exceeds what is left of the storage budget")]
    public void Message_has_the_rest_of_a_budget_unless_other_teams_share_it(string scope, string expected)
    {
        var platform = new PolicyPlatform().Has(Budget(18, scope) + Carts, "other");
        var topic = LimitedTopic("shop.orders", 2);

        Assert.Contains(expected, platform.Review(null, topic).Message());
        Assert.Contains(expected, platform.ChangeOf("shop.orders", topic).Blocked?.Explanation);
    }

    [Fact]
    public void Lowered_budget_only_warns_until_a_commit_increases_the_excess()
    {
        var platform = new PolicyPlatform().Has(Budget(18) + Carts);
        var edited = LimitedTopic("shop.carts", 2, "deletionProtection: true");

        var revision = platform.Read(Budget(6) + edited);

        Assert.Contains(revision.Warnings, warning => $"{warning}".Contains("[PO-08]", StringComparison.Ordinal));
        Assert.All(platform.Plan(revision).Changes, change => Assert.Null(change.Blocked));
        var grown = platform.Read(Budget(6) + edited + LimitedTopic("shop.orders"));
        Assert.Contains("[PO-08]", $"{Assert.Single(grown.Errors)}");
    }

    [Fact]
    public void Team_above_its_budget_can_edit_a_topic_but_add_none()
    {
        var platform = new PolicyPlatform().Has(Budget(6), "other").Has(Carts);

        var plan = platform.Plan(
            LimitedTopic("shop.carts", 2, "deletionProtection: true") + LimitedTopic("shop.orders")
        );

        var blocked = Assert.Single(plan.Changes, change => change.Blocked is not null);
        Assert.Equal(("shop.orders", "PolicyViolated"), (blocked.Key.Name, blocked.Blocked!.Code));
    }

    [Fact]
    public void Admission_allows_a_lowered_budget_and_a_topic_above_it_that_shrinks()
    {
        var lowering = new PolicyPlatform().Has(Budget(18) + Carts).Review(Budget(18), Budget(6));
        var platform = new PolicyPlatform().Has(Budget(6) + Carts);
        var smaller = Topic("shop.carts", 2, $"config: {{retention.bytes: {Gi / 2}}}");

        Assert.True(lowering.IsAllowed());
        Assert.Contains("[PO-08]", string.Concat(lowering.Warnings()));
        Assert.True(platform.Review(Carts, smaller).IsAllowed());
        Assert.Contains("[PO-07]", platform.Review(Carts, LimitedTopic("shop.carts", 3)).Message());
    }

    [Fact]
    public void Topics_of_one_commit_take_the_rest_of_a_budget_in_order()
    {
        var platform = new PolicyPlatform().Has(Budget(18) + Carts, "other");

        var plan = platform.Plan(LimitedTopic("shop.visits") + LimitedTopic("shop.orders"));

        Assert.Equal("shop.visits", Assert.Single(plan.Changes, change => change.Blocked is not null).Key.Name);
    }

    [Fact]
    public void Approved_removal_of_a_topic_makes_room_in_the_same_commit()
    {
        var prices = LimitedTopic("shop.prices");
        var platform = new PolicyPlatform().Has(Budget(18), "other").Has(Carts + prices);
        var commit = prices + LimitedTopic("shop.orders", 2);
        Assert.Equal("PolicyViolated", platform.ChangeOf("shop.orders", commit).Blocked?.Code);

        platform.World.ApprovesDeletionOf(PolicyManifests.Desired(Carts));

        Assert.Null(platform.ChangeOf("shop.orders", commit).Blocked);
    }

    [Theory]
    [InlineData("Tenant", true)]
    [InlineData("All", false)]
    public void Scope_decides_whether_tenants_share_a_budget(string scope, bool fits)
    {
        var platform = new PolicyPlatform().Has(Budget(12, scope) + Carts, "other");
        var topic = LimitedTopic("web.visits", 2);

        Assert.Equal(fits, platform.Review(null, topic).IsAllowed());
        Assert.Equal(fits, platform.ChangeOf("web.visits", topic).Blocked is null);
    }

    [Theory]
    [InlineData("2099-12-31", true)]
    [InlineData("1999-12-31", false)]
    public void Topic_with_an_exception_counts_after_its_last_day(string until, bool fits)
    {
        var exempt = LimitedTopic("shop.carts", 2, Exception("PO-07", until));
        var platform = new PolicyPlatform().Has(Budget(12) + exempt, "other");

        Assert.Equal(fits, platform.Review(null, LimitedTopic("shop.orders")).IsAllowed());
        Assert.Equal(fits, platform.ChangeOf("shop.orders", LimitedTopic("shop.orders")).Blocked is null);
    }

    [Fact]
    public void Admission_adds_up_many_topics_exactly()
    {
        var topics = string.Concat(Enumerable.Range(0, 300).Select(number => LimitedTopic($"shop.carts-{number}")));
        var platform = new PolicyPlatform().Has(Budget(302 * 6, "Tenant") + topics + LimitedTopic("web.visits", 9));

        Assert.True(platform.Review(null, LimitedTopic("shop.orders", 2)).IsAllowed());
        Assert.False(platform.Review(null, LimitedTopic("shop.orders", 3)).IsAllowed());
        Assert.True(platform.Review(LimitedTopic("shop.carts-7"), LimitedTopic("shop.carts-7", 3)).IsAllowed());
        Assert.False(platform.Review(LimitedTopic("shop.carts-7"), LimitedTopic("shop.carts-7", 4)).IsAllowed());
    }

    private static string Budget(int gibibytes, string scope = "All") =>
        Cluster($"scope: {scope}, topics: {{storageBudget: {gibibytes}Gi}}");
}
