using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Time;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Faults;

public sealed class FaultPlanTests
{
    private static readonly ApplyOptions AsWorker = new("gitopskafka");

    private readonly VirtualClock _clock = new();
    private readonly Trace _trace;
    private readonly SimulatedKubernetes _api;
    private readonly FaultPlan _plan;
    private readonly List<string> _crashed = [];
    private readonly ProcessIncarnation _worker;
    private readonly FaultyKubernetes _faulty;

    public FaultPlanTests()
    {
        _trace = new Trace(_clock);
        _api = new SimulatedKubernetes(_clock, new Random(1));
        _plan = new FaultPlan(new Random(7), _clock, _trace);
        _worker = new ProcessIncarnation("worker-1", crashed => _crashed.Add(crashed.Name));
        _faulty = new FaultyKubernetes(_api, _plan, _worker);
    }

    [Fact]
    public async Task Calls_succeed_without_faults()
    {
        await _faulty.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);

        Assert.NotNull(await _faulty.GetAsync(Topic("orders.v1", 6).Key, default));
        Assert.Empty(_trace.Lines);
    }

    [Fact]
    public async Task Write_is_not_persisted_on_an_outage_but_is_persisted_on_a_lost_response()
    {
        _plan.Rates = new FaultRates { Unavailable = 1 };
        await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _faulty.ApplyAsync(Topic("orders.v1", 6), AsWorker, default)
        );
        Assert.Null(await _api.GetAsync(Topic("orders.v1", 6).Key, default));

        _plan.Rates = new FaultRates { LostResponse = 1 };
        var lostResponse = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _faulty.ApplyAsync(Topic("orders.v1", 6), AsWorker, default)
        );

        Assert.False(lostResponse.IsRejection);
        Assert.NotNull(await _api.GetAsync(Topic("orders.v1", 6).Key, default));
        Assert.Equal(
            [
                "0.000s fault in worker-1: unavailable at apply KafkaTopic/streaming/orders.v1",
                "0.000s fault in worker-1: lost response at apply KafkaTopic/streaming/orders.v1",
            ],
            _trace.Lines
        );
    }

    [Fact]
    public async Task Every_call_of_a_crashed_process_throws()
    {
        _plan.Rates = new FaultRates { Crash = 2 };
        await Assert.ThrowsAsync<SimulatedCrashException>(() => _faulty.GetAsync(Topic("orders.v1", 6).Key, default));
        _plan.Rates = FaultRates.None;

        await Assert.ThrowsAsync<SimulatedCrashException>(() => _faulty.ListAsync(Topics, null, null, default));

        Assert.Equal(["worker-1"], _crashed);
        await new FaultyKubernetes(_api, _plan, new ProcessIncarnation("worker-2")).ListAsync(
            Topics,
            null,
            null,
            default
        );
    }

    [Fact]
    public async Task Faults_can_close_or_expire_a_watch()
    {
        await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);
        _plan.Rates = new FaultRates { WatchBreak = 1 };
        Assert.Empty(await WatchAsync());

        _plan.Rates = new FaultRates { WatchExpired = 1 };
        var expired = await Assert.ThrowsAsync<KubernetesApiException>(WatchAsync);
        Assert.True(expired.IsExpired);
    }

    [Fact]
    public void Latency_elapses_on_the_virtual_clock() =>
        new SimulationLoop(_clock, SimulationLimits.Strict).Run(async () =>
        {
            _plan.Rates = new FaultRates { Latency = 1, MaxLatency = TimeSpan.FromMinutes(1) };

            await _faulty.GetAsync(Topic("orders.v1", 6).Key, default);

            Assert.InRange(_clock.Elapsed, TimeSpan.FromTicks(1), TimeSpan.FromMinutes(1));
        });

    [Fact]
    public async Task Calls_fail_during_a_network_partition()
    {
        _plan.IsPartitioned = true;
        await Assert.ThrowsAsync<KubernetesApiException>(() => _faulty.ListAsync(Topics, null, null, default));

        _plan.IsPartitioned = false;
        await _faulty.ListAsync(Topics, null, null, default);
    }

    private async Task<List<WatchEvent>> WatchAsync()
    {
        var events = new List<WatchEvent>();
        await foreach (var change in _faulty.WatchAsync(Topics, null, null, "1", default))
            events.Add(change);
        return events;
    }
}
