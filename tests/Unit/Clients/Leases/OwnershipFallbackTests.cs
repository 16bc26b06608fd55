using System.Diagnostics.Metrics;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Tests.Support.Time;
using GitOpsKafka.Worker.Consuming;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Leases;

/// <summary>Checks which of two workers owns a cluster while they join and leave the consumer group.</summary>
public sealed class OwnershipFallbackTests
{
    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    private readonly VirtualClock _clock = new();
    private readonly WorkerAssignment[] _workers = [new(), new()];

    private bool[] Owners => [.. _workers.Select(worker => worker.Owns(Orders))];

    [Fact]
    public void One_worker_owns_everything_before_the_event_topic_exists() =>
        Run(async () =>
        {
            await WaitAsync(60);

            Assert.Equal([true, false], Owners);
        });

    [Fact]
    public void Worker_that_loses_only_its_own_connection_owns_nothing() =>
        Run(async () =>
        {
            await JoinWithAllPartitionsAsync(0);

            _workers[0].LeaveGroup();
            await JoinWithAllPartitionsAsync(1);

            for (var second = 0; second < 60; second++)
            {
                Assert.Equal([false, true], Owners);
                await WaitAsync(1);
            }
        });

    [Fact]
    public void One_worker_takes_over_during_an_outage_and_yields_when_the_other_rejoins() =>
        Run(async () =>
        {
            await JoinWithAllPartitionsAsync(0);

            _workers[0].LeaveGroup();
            await WaitAsync(10);
            Assert.Equal([false, false], Owners);
            await WaitAsync(10);
            Assert.Single(Owners, isOwner => isOwner);

            var other = Array.IndexOf(Owners, false);
            await JoinWithAllPartitionsAsync(other);
            Assert.Equal([other == 0, other == 1], Owners);
        });

    [Fact]
    public void Worker_without_leader_election_keeps_its_resources_during_an_outage()
    {
        Assert.True(_workers[0].Owns(Orders));
        _workers[0].Update([0], 1);

        _workers[0].LeaveGroup();

        Assert.True(_workers[0].Owns(Orders));
    }

    private Task JoinWithAllPartitionsAsync(int worker)
    {
        _workers[worker].Update([0], 1);
        return WaitAsync(3);
    }

    private Task WaitAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _clock);

    private void Run(Func<Task> test)
    {
        using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = services.GetRequiredService<IMeterFactory>();
        var supervisor = new LoopSupervisor(meters, _clock, NullLogger<LoopSupervisor>.Instance);
        var api = new SimulatedKubernetes(_clock, new Random(1));
        using var first = Create(0);
        using var second = Create(1);
        using var stop = new CancellationTokenSource();
        var loop = new SimulationLoop(
            _clock,
            SimulationLimits.Default with
            {
                ThreadPoolTimeout = TimeSpan.FromSeconds(1),
            }
        );
        loop.Run(async () =>
        {
            var running = Task.WhenAll(first.RunAsync(stop.Token), second.RunAsync(stop.Token));
            await test();
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        });

        OwnershipFallback Create(int number) =>
            new("gitopskafka-worker", Elections.Create(api, $"worker-{number}", _clock), _workers[number], supervisor);
    }
}
