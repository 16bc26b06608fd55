namespace GitOpsKafka.Tests.Integration.Packaging;

/// <summary>Tests <c>tests/runner/shards</c>, which divides the soak tier.</summary>
public sealed class SoakShardTests : IDisposable
{
    private const string Listing = """
        Test run for GitOpsKafka.Tests.Unit.dll (.NETCoreApp,Version=v10.0)
        The following Tests are available:
            GitOpsKafka.Tests.Unit.Rules.TopicTests.Name_is_checked(name: "a.b(c)")
            GitOpsKafka.Tests.Unit.Rules.UserTests.Name_is_checked
            GitOpsKafka.Tests.Integration.ScalingTests.Broker_is_added(version: "4.3.1")
            GitOpsKafka.Tests.Integration.ScalingTests.Broker_is_removed
            GitOpsKafka.Tests.Integration.Backups.NewTests.Is_not_measured_yet
            GitOpsKafka.Tests.Simulation.ChainTests.Chains_pass(part: "1/2")
            GitOpsKafka.Tests.Simulation.ChainTests.Chains_pass(part: "2/2", seed: 1)
            GitOpsKafka.Tests.Simulation.ChainTests.Chains_pass(part: "2/2", seed: 2)
            GitOpsKafka.Tests.EndToEnd.UpgradeTests.Cluster_is_upgraded

        """;

    private readonly TempFolder _folder = new("shards");

    public SoakShardTests()
    {
        File.WriteAllText(_folder.File("listing"), Listing);
        File.WriteAllText(
            _folder.File("durations"),
            "EndToEnd.UpgradeTests 1700\nIntegration.Removed 5000\nUnit 700\n"
        );
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(7)]
    public async Task Every_group_is_in_exactly_one_shard(int count)
    {
        List<string> groups = [];
        for (var index = 1; index <= count; index++)
            groups.AddRange(await SelectAsync($"{index}/{count}"));

        Assert.Equal(
            [
                "EndToEnd.UpgradeTests",
                "Integration.Backups.NewTests",
                "Integration.ScalingTests",
                "Simulation.ChainTests@1/2",
                "Simulation.ChainTests@2/2",
                "Unit",
            ],
            groups
        );
    }

    [Fact]
    public async Task Shards_are_divided_by_duration() =>
        Assert.Equal(["EndToEnd.UpgradeTests"], await SelectAsync("1/2"));

    [Theory]
    [InlineData("0/2")]
    [InlineData("3/2")]
    [InlineData("2")]
    public async Task Invalid_shard_is_rejected_before_the_build(string shard)
    {
        var run = await RunAsync($"./test.sh soak --shard {shard}");

        Assert.Equal(2, run.ExitCode);
        Assert.Contains("I from 1 to N", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Concurrent_classes_share_the_duration_of_their_run()
    {
        await File.WriteAllTextAsync(
            _folder.File("report"),
            """
            <TestRun><Times creation="2026-01-01T10:00:05+00:00" start="2026-01-01T10:00:00.5+00:00" finish="2026-01-01T10:02:00.5+00:00" />
            <UnitTestResult testName="GitOpsKafka.Tests.Integration.A.One(text: &quot;x.y&quot;)" duration="00:01:00.0" outcome="Passed" />
            <UnitTestResult testName="GitOpsKafka.Tests.Integration.A.Two" duration="00:01:00.0" outcome="Passed" />
            <UnitTestResult testName="GitOpsKafka.Tests.Integration.Removed.One" duration="00:01:00.0" outcome="Passed" />
            </TestRun>
            """
        );

        (await RunAsync("""tests/runner/shards record "$1/report" """)).EnsureSuccess();

        Assert.Equal(
            ["EndToEnd.UpgradeTests 1700", "Integration.A 80", "Integration.Removed 40", "Unit 700"],
            (await File.ReadAllLinesAsync(_folder.File("durations"))).Skip(1)
        );
    }

    private async Task<string[]> SelectAsync(string shard)
    {
        var run = await RunAsync($"""tests/runner/shards select {shard} < "$1/listing" """);
        return run.EnsureSuccess().Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private Task<ToolRun> RunAsync(string command) =>
        ToolRun.RunAsync(
            "bash",
            ["-c", command, "bash", _folder.Path],
            CancellationToken.None,
            new Dictionary<string, string?> { ["SOAK_DURATIONS"] = _folder.File("durations") },
            Checkout.Root
        );
}
