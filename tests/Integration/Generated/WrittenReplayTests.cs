using System.Collections.Immutable;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Generated.Model;
using GitOpsKafka.Tests.Simulation.Generated.Model.Fields;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>The short replay of the default run.</summary>
public sealed class WrittenReplayTests(ReplayServers servers, ITestOutputHelper output) : IClassFixture<ReplayServers>
{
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

        return ReplayTests.ReplayAsync(
            servers,
            output,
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
}
