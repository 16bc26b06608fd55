using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>Takes the steps of one run on a simulated platform, whose processes it intercepts.</summary>
internal sealed class WorkloadRun
{
    private readonly SimulatedPlatform _platform;
    private LifecycleCounter? _lifecycles;
    private int _earlierUnavailableWrites;
    private bool _hasSettled = true;

    private WorkloadRun(SimulatedPlatform platform, Workload workload)
    {
        _platform = platform;
        Faults = new TargetedFaults(platform.Environment);
        platform.DecoratePorts = (process, incarnation, ports) =>
        {
            var intercepted = Faults.Decorate(process, incarnation, ports);
            return workload.Bug?.Invoke(process, intercepted) ?? intercepted;
        };
    }

    public TargetedFaults Faults { get; }

    public IReadOnlyList<string> Trace => _platform.Environment.Trace.Lines;

    /// <summary>Applies the setup of a workload on a new platform, and continues with a scenario.</summary>
    public static T AfterSetup<T>(Workload workload, int seed, Func<WorkloadRun, Task<T>> scenario) =>
        SimulatedPlatform.Run(seed, async platform =>
        {
            var run = new WorkloadRun(platform, workload);
            await run.SetUpAsync(workload);
            return await scenario(run);
        });

    /// <param name="duration">The time that passes after the platform is first at rest.</param>
    public async Task ApplyAsync(HistoryStep step, TimeSpan duration = default)
    {
        foreach (var incident in step.Incidents)
            await _platform.CauseAsync(incident);
        if (!step.Incidents.IsEmpty)
            await SettleAsync();
        await PushAsync(step);
        await SettleAsync();
        if (duration > TimeSpan.Zero)
            await RestAsync(duration);
    }

    public async Task RestAsync(TimeSpan duration)
    {
        await WaitAsync(duration);
        await SettleAsync();
    }

    public Task PushAsync(HistoryStep step) => _platform.PushAsync(step);

    public Task WaitAsync(TimeSpan duration) => _platform.WaitAsync(duration);

    /// <summary>Waits until the fault has ended and the platform is at rest.</summary>
    public async Task SettleAsync()
    {
        TimeSpan disturbedUntil;
        do
        {
            disturbedUntil = Faults.DisturbedUntil;
            if (disturbedUntil > Faults.Now)
                await WaitAsync(disturbedUntil - Faults.Now);
            _hasSettled = await _platform.SettleAsync();
        } while (Faults.DisturbedUntil > disturbedUntil);
    }

    public async Task<RunOutcome> ReadOutcomeAsync() =>
        RotatedNames.Number(
            new RunOutcome(
                await _platform.SnapshotAsync(),
                _lifecycles!.Count(),
                _platform.Environment.Kafka.UnavailableWrites - _earlierUnavailableWrites,
                [.. FindFailures(), .. _platform.FindHiddenContradictions()],
                [.. FindChangesWithoutOutcome().Select(started => started.Resource)]
            ),
            _platform.Writes
        );

    private async Task SetUpAsync(Workload workload)
    {
        await _platform.CreateAsync(workload.Prerequisites);
        foreach (var step in workload.Setup)
            await ApplyAsync(step);
        await _platform.UseTopicsAsync();
        _lifecycles = new LifecycleCounter(_platform);
        _earlierUnavailableWrites = _platform.Environment.Kafka.UnavailableWrites;
    }

    private IEnumerable<Failure> FindFailures()
    {
        if (!_hasSettled)
            yield return new Failure("the platform does not come to rest", $"its last write is {Faults.Writes[^1]}");
        foreach (var violation in _platform.Environment.Recorder.Violations)
            yield return new Failure("an invariant is violated", violation);
        foreach (var finding in _platform.Environment.Bus.Verify().Findings.Where(finding => finding.IsTampering))
            yield return new Failure("the audit log does not verify", finding.ToString());
    }

    private ImmutableArray<PlatformEvent.ChangeStarted> FindChangesWithoutOutcome()
    {
        var open = new Dictionary<string, PlatformEvent.ChangeStarted>(StringComparer.Ordinal);
        foreach (var published in _platform.Events)
        {
            if (published is PlatformEvent.ChangeStarted started)
                open[started.ChangeId] = started;
            else if (ChainedEventBus.FinishedChangeIdOf(published) is { } finished)
                open.Remove(finished);
        }

        return [.. open.Values];
    }
}
