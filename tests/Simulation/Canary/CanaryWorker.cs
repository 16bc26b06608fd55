using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters.Canary;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Simulation.Canary;

/// <summary>Runs only the canary of a worker on a simulated platform, and records its results.</summary>
internal sealed class CanaryWorker(SimulationEnvironment environment, string name) : IProbeSink
{
    public WorkerAssignment Assignment { get; } = new();

    public List<ProbeResult> Results { get; } = [];

    public List<ProbeResult> Failures => Results.FindAll(result => result.Outcome != ProbeOutcome.Succeeded);

    public int LostRecords { get; private set; }

    public void Record(ResourceKey cluster, ProbeResult result) => Results.Add(result);

    public void RecordLoss(ResourceKey cluster, DateTimeOffset detectedAt, int records) => LostRecords += records;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var logs = new TraceLoggerFactory(environment.Trace, name);
        var caches = new WatchCaches(environment.Kubernetes, null, environment.Clock, new Random(1), logs);
        await using var provider = new ServiceCollection()
            .AddSingleton<TimeProvider>(environment.Clock)
            .AddSingleton<ILoggerFactory>(logs)
            .AddSingleton(typeof(ILogger<>), typeof(Logger<>))
            .AddSingleton<IKubernetesApi>(environment.Kubernetes)
            .AddSingleton<IKafkaAdminProvider>(environment.Kafka)
            .AddSingleton<ICanaryClientFactory>(environment.Kafka)
            .AddSingleton<IProbeSink>(this)
            .AddSingleton(new WorkerName(name))
            .AddSingleton(Assignment)
            .AddSingleton(caches)
            .AddSingleton<LoopSupervisor>()
            .AddMetrics()
            .AddCanary()
            .BuildServiceProvider();
        await Task.WhenAll(
            caches.RunAsync(cancellationToken),
            provider.RunLoopAsync<CanaryTopicLoop>(cancellationToken),
            provider.RunLoopAsync<CanaryLoop>(cancellationToken)
        );
    }
}
