using GitOpsKafka.Tests.Unit.Cli;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Tests how <c>validate</c> and <c>plan</c> report policies.</summary>
public sealed class PolicyCommandTests : IDisposable
{
    private static readonly string Strict = Cluster("topics: {partitions: {max: 4}}");
    private static readonly string Carts = Topic("shop.carts", 6);

    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Validate_only_warns_about_the_violations_that_the_base_has()
    {
        _harness.Write("cluster.yaml", Cluster(null)).Write("carts.yaml", Carts).Commit("Add carts");
        _harness.Write("cluster.yaml", Strict);

        var withoutBase = await _harness.RunAsync("validate", ".");
        var existing = await _harness.RunAsync("validate", ".", "--base", "HEAD");
        _harness.Write("orders.yaml", Topic("shop.orders", 6));
        var added = await _harness.RunAsync("validate", ".", "--base", "HEAD");

        Assert.Equal((1, 0, 1), (withoutBase.Code, existing.Code, added.Code));
        Assert.Contains("[PO-04]", existing.Output);
        Assert.Contains(" 1 error,", added.Error);
    }

    [Theory]
    [InlineData(6, 0)]
    [InlineData(8, 1)]
    public async Task Validate_reads_the_policies_from_a_checkout_of_the_platform(int partitions, int code)
    {
        using var platform = new CliHarness().Write("cluster.yaml", Strict);
        var among = Path.GetRelativePath(_harness.Folder, platform.Folder);
        _harness.Write("carts.yaml", Carts).Commit("Add carts");
        _harness.Write("carts.yaml", Topic("shop.carts", partitions));

        var result = await _harness.RunAsync("validate", ".", "--among", among, "--base", "HEAD");

        Assert.Equal(code, result.Code);
        Assert.Contains("[PO-04]", result.Output);
        Assert.Equal(1, (await _harness.RunAsync("validate", ".", "--among", among)).Code);
        Assert.Equal(0, (await _harness.RunAsync("validate", ".")).Code);
    }

    /// <summary>The base reserves 12 GiB, which is more than the smaller budget.</summary>
    [Theory]
    [InlineData(6, 2, 0)]
    [InlineData(6, 3, 1)]
    [InlineData(12, 3, 1)]
    [InlineData(18, 3, 0)]
    public async Task Validate_rejects_only_growth_beyond_a_budget(int gibibytes, int partitions, int code)
    {
        var cluster = Cluster($"topics: {{storageBudget: {gibibytes}Gi}}");
        using var platform = new CliHarness().Write("cluster.yaml", cluster);
        _harness.Write("carts.yaml", LimitedTopic("shop.carts", 2)).Commit("Add carts");
        _harness.Write("carts.yaml", LimitedTopic("shop.carts", partitions, "deletionProtection: true"));

        var result = await _harness.RunAsync("validate", ".", "--among", platform.Folder, "--base", "HEAD");

        Assert.True(code == result.Code, $"{result}");
    }

    [Fact]
    public async Task Validate_accepts_a_base_that_does_not_have_the_folder_yet()
    {
        _harness.Write("README.md", "Our topics").Commit("Begin");
        _harness.Write("kafka/cluster.yaml", Strict);

        var result = await _harness.RunAsync("validate", "kafka", "--base", "HEAD");

        Assert.True(result.Code == 0, $"{result}");
        Assert.Equal(2, (await _harness.RunAsync("validate", "kafka", "--base", "release")).Code);
    }

    [Fact]
    public async Task Plan_lists_the_resources_of_other_repositories_that_a_policy_affects()
    {
        var teams = Carts + Topic("shop.orders", 2) + Topic("web.visits", 8);
        _harness.Kubernetes.Add(new PolicyPlatform().Has(Cluster(null)).Has(teams, "teams").World);
        _harness.Write("cluster.yaml", Strict);

        var result = await _harness.RunAsync("plan", ".", "--source=platform", "--fail-on=denied");

        Assert.Equal(1, result.Code);
        Assert.Contains("namespace shop in violation of PO-04: shop.carts [PO-13]", result.Output + result.Error);
        Assert.Contains("namespace web in violation of PO-04: web.visits [PO-13]", result.Output + result.Error);
    }

    [Theory]
    [InlineData("Deny", true)]
    [InlineData("Warn", false)]
    public async Task Plan_of_a_team_reads_the_policies_from_the_live_cluster(string action, bool isBlocked)
    {
        var cluster = Cluster(
            $"action: {action}, link: 'https://wiki.example.com', topics: {{partitions: {{max: 4}}}}"
        );
        _harness.Kubernetes.Add(new PolicyPlatform().Has(cluster).World);
        _harness.Write("carts.yaml", Carts);

        var result = await _harness.RunAsync("plan", ".", "--source=teams", "--prune=false");

        Assert.Contains("see https://wiki.example.com) [PO-04]", result.Output + result.Error);
        Assert.Equal(isBlocked, result.Output.Contains("PolicyViolated", StringComparison.Ordinal));
    }
}
