using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>The short replay of the default run.</summary>
public sealed class SampleReplayTests(ReplayServers servers, ITestOutputHelper output) : IClassFixture<ReplayServers>
{
    /// <summary>This history sets and removes an object.</summary>
    [SkippableFact]
    public Task Edits_of_an_optional_object_match_the_simulator() =>
        ReplayTests.ReplayAsync(
            servers,
            output,
            FieldHistories.OfField("ExternalKafkaCluster.ownership").First(),
            seed: 1,
            externalBrokers: 1
        );
}
