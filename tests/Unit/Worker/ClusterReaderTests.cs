using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Clusters;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker;

public sealed class ClusterReaderTests
{
    [Fact]
    public async Task Cause_of_an_unknown_placement_is_logged_once()
    {
        var clock = new FakeTimeProvider();
        var log = new MemoryLog<ClusterReader>();
        await using var services = TestWorkerServices
            .Create(new SimulatedKubernetes(clock, new Random(1)), new UnreachableKafka(), clock)
            .AddSingleton<ILogger<ClusterReader>>(log)
            .BuildServiceProvider();
        var reader = services.GetRequiredService<ClusterReader>();
        var cluster = ResourceKey.Parse("KafkaCluster/streaming/orders");
        var observed = new World().Observed;

        for (var pass = 0; pass < 2; pass++)
            Assert.Same(observed, await reader.WithPlacementIfKnownAsync(observed, cluster, rates: null, default));

        Assert.Matches($"{cluster}.*connection refused", Assert.Single(log.Lines));
    }

    private sealed class UnreachableKafka : IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) =>
            throw new ServerApiException(isRejection: false, "connection refused");
    }
}
