using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Faults;

public sealed class ReproducibilityTests
{
    private static readonly FaultRates FrequentFaults = new()
    {
        Unavailable = 0.1,
        LostResponse = 0.1,
        Conflict = 0.1,
        Latency = 0.5,
        WatchBreak = 0.05,
        WatchExpired = 0.05,
        WatchLag = 0.3,
    };

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Simulation_with_faults_produces_the_same_trace_for_the_same_seed(int seed)
    {
        var first = RunSimulation(seed);

        Assert.Equal(first, RunSimulation(seed));
        Assert.NotEqual(first, RunSimulation(seed + 10));
        Assert.Contains(first, line => line.Contains("broker 1 is down", StringComparison.Ordinal));
        Assert.Contains(first, line => line.Contains("fault in worker", StringComparison.Ordinal));
    }

    private static IReadOnlyList<string> RunSimulation(int seed)
    {
        var platform = new SimulatedPlatform();
        var plan = new FaultPlan(new Random(seed), platform.Clock, platform.Trace) { Rates = FrequentFaults };
        var api = new FaultyKubernetes(platform.Api, plan, new ProcessIncarnation("worker"));
        platform.Run(async () =>
        {
            using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(5), platform.Clock);
            await Task.WhenAll(RestartAsync(platform, api), WatchAsync(platform, api, stop.Token));
        });
        return platform.Trace.Lines;
    }

    private static async Task RestartAsync(SimulatedPlatform platform, FaultyKubernetes api)
    {
        for (var round = 0; round < 6; round++)
        {
            await TryAsync(platform.Trace, () =>
                api.ApplyAsync(Brokers(image: $"apache/kafka:4.{round}.0"), new ApplyOptions("gitopskafka"), default)
            );
            await TryAsync(platform.Trace, () =>
                api.DeleteAsync(
                    new ObjectKey(ResourceType.Pods, "streaming", $"orders-brokers-{round % 3}"),
                    null,
                    default
                )
            );
            await platform.WaitAsync(25);
        }
    }

    private static async Task WatchAsync(
        SimulatedPlatform platform,
        FaultyKubernetes api,
        CancellationToken cancellationToken
    )
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await TryAsync(platform.Trace, async () =>
            {
                var list = await api.ListAsync(ResourceType.Pods, null, null, cancellationToken);
                await foreach (
                    var watchEvent in api.WatchAsync(
                        ResourceType.Pods,
                        null,
                        null,
                        list.ResourceVersion,
                        cancellationToken
                    )
                )
                    platform.Trace.Add($"saw {watchEvent.Type} {watchEvent.Object} {watchEvent.ResourceVersion}");
            });
            await platform.WaitAsync(1);
        }
    }

    private static async Task TryAsync(Trace trace, Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (Exception failure) when (failure is KubernetesApiException or OperationCanceledException)
        {
            trace.Add(failure.Message);
        }
    }
}
