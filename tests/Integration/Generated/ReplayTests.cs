using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// Runs a history in the simulator and on real servers. The oracles must pass on the real servers, and every plan and
/// every state at rest must be the same on both.
/// </summary>
public sealed class ReplayTests(ReplayServers servers, ITestOutputHelper output) : IClassFixture<ReplayServers>
{
    private const int SoakSeeds = 50;
    private const int SoakParts = 5;

    public static TheoryData<string, int> Seeds
    {
        get
        {
            var count = CampaignSettings.Count ?? (CampaignSettings.IsSoak ? SoakSeeds : 2);
            var cases = new TheoryData<string, int>();
            foreach (var seed in CampaignSettings.Seeds ?? Enumerable.Range(1, count))
                cases.Add($"{(seed % SoakParts) + 1}/{SoakParts}", seed);
            return cases;
        }
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(Seeds))]
    public Task Generated_history_matches_the_simulator(string part, int seed)
    {
        output.WriteLine($"part {part} of the soak tier");
        if (CampaignSettings.Names is not { } names)
            return ReplayAsync(servers, output, ReplaySample.Pick(seed), seed);
        var named = ReplaySample.All.Where(history => names.IsMatch(history.Name)).ToList();
        Assert.True(named.Count > 0, $"No history that can be replayed matches {names}.");
        return ReplayAsync(servers, output, named[seed % named.Count], seed);
    }

    internal static async Task ReplayAsync(
        ReplayServers servers,
        ITestOutputHelper output,
        GeneratedHistory history,
        int seed,
        int externalBrokers = ExternalHosts.Brokers
    )
    {
        history = WithFirstHead(history);
        var required = RequiredServers.Of(history);
        required.ExternalBrokers = externalBrokers;
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var registrySkipReason = TestDependencies.Current.ApicurioSkipReason;
        Skip.If(required.Hosts.Contains(ExternalHosts.Registry) && registrySkipReason is not null, registrySkipReason);
        output.WriteLine(history.Name);
        foreach (var (index, step) in history.Steps.Index())
            output.WriteLine($"commit {index + 1}: {step.Description}");

        var artifacts = Path.Combine("artifacts", "replays", $"{seed}");
        var replay = new Replay(history, required, seed, Path.Combine(Checkout.Root, artifacts));
        var failures = await replay.RunAsync(servers);

        Assert.True(
            failures.Count == 0,
            $"{string.Join('\n', failures)}\nThe logs are in {artifacts}. "
                + $"Replay: GITOPSKAFKA_SEED={seed} ./test.sh integration --filter {nameof(ReplayTests)}"
        );
    }

    /// <summary>A reconciler counts no approval in the first commit that it reads, so another one must precede it.</summary>
    private static GeneratedHistory WithFirstHead(GeneratedHistory history)
    {
        var files = history.Steps[0].Files;
        if (!files.Values.Any(text => text.Contains(ThrowawayApprovals.Value, StringComparison.Ordinal)))
            return history;

        var readme = new HistoryStep("add a README", files.Clear().Add("README.md", "Our Kafka platform\n"));
        return history with { Steps = [readme, .. history.Steps] };
    }
}
