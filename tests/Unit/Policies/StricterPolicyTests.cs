using GitOpsKafka.Tests.Support.Admission;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Tests that a violation that already exists only warns, in Git and at admission.</summary>
public sealed class StricterPolicyTests
{
    private const string Compressed = "config: {compression.type: lz4}";

    private static readonly string Strict = Cluster("topics: {partitions: {max: 4}}");
    private static readonly string Carts = Topic("shop.carts", 6);

    [Fact]
    public void Commit_with_a_stricter_policy_only_warns_about_its_live_topics()
    {
        var platform = new PolicyPlatform().Has(Cluster(null) + Carts);

        var revision = platform.Read(Strict + Carts);

        Assert.Contains(revision.Warnings, warning => $"{warning}".Contains("[PO-04]", StringComparison.Ordinal));
        Assert.All(platform.Plan(revision).Changes, change => Assert.Null(change.Blocked));
    }

    [Theory]
    [InlineData("shop.carts", 8)]
    [InlineData("shop.orders", 6)]
    public void New_violation_rejects_a_commit_with_the_cluster_and_blocks_one_without(string name, int partitions)
    {
        var topic = Topic(name, partitions);

        var rejected = new PolicyPlatform().Has(Strict + Carts).Read(Strict + topic);
        var block = new PolicyPlatform().Has(Strict, "other").Has(Carts).ChangeOf(name, topic).Blocked;

        Assert.Contains("[PO-04]", $"{Assert.Single(rejected.Errors)}");
        Assert.Equal("PolicyViolated", block?.Code);
    }

    [Fact]
    public void Another_field_of_a_violating_topic_can_change_in_a_team_repository()
    {
        var platform = new PolicyPlatform().Has(Strict, "other").Has(Carts);

        Assert.Null(platform.ChangeOf("shop.carts", Topic("shop.carts", 6, Compressed)).Blocked);
    }

    [Fact]
    public void Admission_warns_about_an_existing_violation_and_denies_a_new_one()
    {
        var platform = new PolicyPlatform().Has(Strict);

        var unrelated = platform.Review(Carts, Topic("shop.carts", 6, Compressed));

        Assert.True(unrelated.IsAllowed());
        Assert.Contains("[PO-04]", string.Concat(unrelated.Warnings()));
        Assert.Contains("[PO-04]", platform.Review(Carts, Topic("shop.carts", 8)).Message());
    }

    [Fact]
    public void Admission_of_a_stricter_policy_lists_the_affected_topics()
    {
        var platform = new PolicyPlatform().Has(Cluster(null) + Carts + Topic("shop.orders", 2));

        var response = platform.Review(Cluster(null), Strict);

        Assert.True(response.IsAllowed());
        Assert.Contains("shop in violation of PO-04: shop.carts [PO-13]", string.Concat(response.Warnings()));
    }

    [Fact]
    public void Changed_default_only_warns_about_the_topics_that_inherit_it()
    {
        const string Policy = "topics: {config: {retention.ms: {max: 7d}}}";
        var longer = Cluster(Policy, "config: {log.retention.hours: 720}");
        var platform = new PolicyPlatform().Has(Cluster(Policy) + Carts);

        Assert.Empty(platform.Read(longer + Carts).Errors);
        Assert.Contains("PO-05: shop.carts", string.Concat(platform.Review(Cluster(Policy), longer).Warnings()));
    }

    [Fact]
    public void Commit_that_relaxes_a_policy_can_use_the_new_limit()
    {
        var relaxed = Cluster("topics: {partitions: {max: 6}}");

        Assert.Null(new PolicyPlatform().Has(Strict).ChangeOf("shop.carts", relaxed + Carts).Blocked);
    }

    [Theory]
    [InlineData("2026-03-01", true, null)]
    [InlineData("2026-02-28", true, "PolicyViolated")]
    [InlineData("2026-03-01", false, "PolicyViolated")]
    public void Exception_counts_until_its_last_day_if_the_policy_allows_it(string until, bool isAllowed, string? code)
    {
        var cluster = Cluster($"allowExceptions: {(isAllowed ? "true" : "false")}, topics: {{partitions: {{max: 4}}}}");
        var topic = Topic("shop.carts", 6, Exception("PO-04", until));

        Assert.Equal(code, new PolicyPlatform().Has(cluster, "other").ChangeOf("shop.carts", topic).Blocked?.Code);
        Assert.Equal(code is null, new PolicyPlatform().Read(cluster + topic).IsValid);
    }

    [Theory]
    [InlineData("true", "is waived until 2026-03-01 in the policies that allow exceptions")]
    [InlineData("false", "has no effect, because no policy allows exceptions")]
    public void Warning_says_whether_an_exception_has_an_effect(string allowExceptions, string expected)
    {
        var cluster = Cluster($"allowExceptions: {allowExceptions}, topics: {{partitions: {{max: 4}}}}");

        var revision = new PolicyPlatform().Read(cluster + Topic("shop.carts", 1, Exception("PO-04", "2026-03-01")));

        Assert.Contains(expected, Assert.Single(revision.Warnings, warning => warning.RuleId == "GEN-11").Message);
    }

    [Fact]
    public void Expiry_of_an_exception_does_not_reject_the_commits_of_a_live_topic()
    {
        var manifests = Strict + Topic("shop.carts", 6, Exception("PO-04", "2026-02-28"));

        Assert.Empty(new PolicyPlatform().Has(manifests).Read(manifests).Errors);
    }
}
