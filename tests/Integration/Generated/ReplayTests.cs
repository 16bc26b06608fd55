using System.Collections.Immutable;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Simulation.Generated;
using GitOpsKafka.Tests.Simulation.Generated.Model;
using GitOpsKafka.Tests.Simulation.Generated.Model.Fields;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// Runs a history in the simulator and on real servers. The oracles must pass on the real servers, and every plan and
/// every state at rest must be the same on both.
/// </summary>
public sealed class ReplayTests(ReplayServers servers, ITestOutputHelper output) : IClassFixture<ReplayServers>
{
    private const int SoakSeeds = 50;

    /// <summary>The odd seeds run on the oldest version of Kubernetes, and the even seeds on the newest.</summary>
    public static TheoryData<int> Seeds =>
        CampaignSettings.Seed is { } seed
            ? [seed]
            : [.. Enumerable.Range(1, CampaignSettings.Count ?? (CampaignSettings.IsSoak ? SoakSeeds : 2))];

    /// <summary>Kubernetes 1.20 turns an object whose last field server-side apply removes into null.</summary>
    [SkippableFact]
    public Task Removing_an_object_and_emptying_a_map_match_the_simulator()
    {
        var cluster = ResourceKey.Of("ExternalKafkaCluster", "streaming", "legacy");
        var topic = ResourceKey.Of("KafkaTopic", "streaming", "legacy.orders");
        var baseline = Baselines.Get("external-manage").Manifests;
        var installed = With(baseline, cluster, "ownership", """{"topicPrefixes": ["legacy."]}""");
        ImmutableArray<HistoryStep> steps =
        [
            new("Install", installed.ToFiles()),
            new("Remove spec.ownership and empty spec.config", With(baseline, topic, "config", "{}").ToFiles()),
        ];

        return ReplayAsync(
            new GeneratedHistory("removals", Prerequisites.For(steps), steps),
            seed: 1,
            externalBrokers: 1
        );

        static ManifestSet With(ManifestSet manifests, ResourceKey key, string field, string json)
        {
            var manifest = manifests.Get(key);
            manifest["spec"]![field] = JsonNode.Parse(json);
            return manifests.With(manifest);
        }
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(Seeds), DisableDiscoveryEnumeration = true)]
    public Task Generated_history_matches_the_simulator(int seed)
    {
        if (CampaignSettings.Names is not { } names)
            return ReplayAsync(ReplaySample.Pick(seed), seed);
        var named = ReplaySample.All.Where(history => names.IsMatch(history.Name)).ToList();
        Assert.True(named.Count > 0, $"No history that can be replayed matches {names}.");
        return ReplayAsync(named[seed % named.Count], seed);
    }

    private async Task ReplayAsync(GeneratedHistory history, int seed, int externalBrokers = ExternalHosts.Brokers)
    {
        var required = RequiredServers.Of(history);
        required.ExternalBrokers = externalBrokers;
        var isModern = seed % 2 == 0;
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        Skip.If(isModern && !TestDependencies.Current.HasModernKubernetes, "Kubernetes 1.34 is not installed.");
        var registrySkipReason = TestDependencies.Current.ApicurioSkipReason;
        Skip.If(required.Hosts.Contains(ExternalHosts.Registry) && registrySkipReason is not null, registrySkipReason);
        output.WriteLine($"{history.Name} on the {(isModern ? "newest" : "oldest")} version of Kubernetes");
        foreach (var (index, step) in history.Steps.Index())
            output.WriteLine($"commit {index + 1}: {step.Description}");

        var artifacts = Path.Combine("artifacts", "replays", $"{seed}");
        var replay = new Replay(history, required, seed, Path.Combine(Checkout.Root, artifacts));
        var failures = await replay.RunAsync(servers, isModern);

        Assert.True(
            failures.Count == 0,
            $"{string.Join('\n', failures)}\nThe logs are in {artifacts}. "
                + $"Replay: GITOPSKAFKA_SEED={seed} ./test.sh integration --filter {nameof(ReplayTests)}"
        );
    }
}
