using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Unit.Clients.Leases;

public sealed class LeaseSignalTests
{
    private readonly VirtualClock _clock = new();

    [Fact]
    public void Lease_is_written_only_while_the_condition_is_true()
    {
        var api = new SimulatedKubernetes(_clock, new Random(1));
        var election = Elections.Create(api, "worker-1", _clock);
        var isFull = false;
        using var stop = new CancellationTokenSource();
        var limits = SimulationLimits.Default with { ThreadPoolTimeout = TimeSpan.FromSeconds(1) };

        new SimulationLoop(_clock, limits).Run(async () =>
        {
            var running = election.SignalAsync(Lease.FullSpoolName, () => isFull, stop.Token);
            Assert.Null(await ReadLaterAsync());
            isFull = true;
            Assert.Equal("worker-1", (await ReadLaterAsync())?.Holder);
            isFull = false;
            Assert.Equal((await ReadLaterAsync())!.ResourceVersion, (await ReadLaterAsync())!.ResourceVersion);
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        });

        async Task<Lease?> ReadLaterAsync()
        {
            await Task.Delay(TimeSpan.FromSeconds(11), _clock);
            return await api.GetAsync(election.KeyOf(Lease.FullSpoolName), default) is { } live ? new(live) : null;
        }
    }
}
