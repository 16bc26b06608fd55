using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Simulation.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// Runs a workload without faults when it is constructed, and then once for each fault that it is given. Thread-safe.
/// </summary>
internal sealed class WorkloadSweep
{
    public const int Seed = 1;
    private const int OtherSeed = 2;

    /// <summary>Covers the longest backoff of a retry and the reconciler's check for changes without progress.</summary>
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(20);

    /// <summary>How long a fault lasts before the next commit is pushed.</summary>
    private static readonly TimeSpan CommitInterval = TimeSpan.FromSeconds(30);

    private readonly Workload _workload;
    private readonly Reference _reference;
    private readonly Lazy<Expectation> _afterStep;
    private readonly Lazy<Expectation> _afterNext;
    private readonly Lazy<Expectation> _afterOverlap;

    public WorkloadSweep(Workload workload)
    {
        _workload = workload;
        _reference = RunWithoutFaults(Seed);
        var otherSeed = new Lazy<Reference>(() => RunWithoutFaults(OtherSeed));
        _afterStep = new(() => Expectation.Learn(_reference.AfterStep, otherSeed.Value.AfterStep));
        _afterNext = new(() => Expectation.Learn(_reference.AfterNext, otherSeed.Value.AfterNext));
        _afterOverlap = new(() => _afterNext.Value.Or(RunOnlyNextCommit()));
    }

    public string Name => _workload.Name;

    /// <summary>The writes of the operation in the run without faults.</summary>
    public IReadOnlyList<RecordedWrite> Writes => _reference.Writes;

    public List<Fault> PlanFaults() => FaultPoints.Plan(_workload, Writes);

    public (List<Failure> Failures, IReadOnlyList<string> Trace) Run(Fault fault)
    {
        var expectation = fault.NextCommit switch
        {
            NextCommit.Omitted => _afterStep.Value,
            NextCommit.AtRest => _afterNext.Value,
            _ => _afterOverlap.Value,
        };
        return WorkloadRun.AfterSetup(_workload, Seed, async run =>
            (await RunAsync(run, fault, expectation), run.Trace)
        );
    }

    private async Task<List<Failure>> RunAsync(WorkloadRun run, Fault fault, Expectation expectation)
    {
        run.Faults.Arm(fault);
        if (fault.NextCommit == NextCommit.DuringFault)
            await StartStepAsync(run, fault);
        else
            await run.ApplyAsync(_workload.Step, _workload.Duration);
        if (run.Faults.VersionAtTrigger is null)
            return [new Failure("the write of the fault did not occur", "the run is not deterministic")];

        if (fault.NextCommit != NextCommit.Omitted && _workload.Next is { } next)
        {
            fault.BeforeNextCommit(run.Faults);
            await run.ApplyAsync(next, _workload.Duration);
        }

        fault.AtRest(run.Faults);
        await run.SettleAsync();
        var failures = expectation.Judge(await run.ReadOutcomeAsync());
        if (failures.Count == 0 && fault.HasFired(run.Faults))
            return failures;

        await run.WaitAsync(RecoveryTime);
        await run.SettleAsync();
        return fault.HasFired(run.Faults)
            ? expectation.Judge(await run.ReadOutcomeAsync())
            : [new Failure($"{fault.GetType().Name} did not fire", "no process was affected")];
    }

    /// <summary>Pushes the commit of the operation, and returns while the fault holds it up.</summary>
    private async Task StartStepAsync(WorkloadRun run, Fault fault)
    {
        await run.PushAsync(_workload.Step);
        var faultTime = Writes.First(recorded => recorded.Write == fault.Write).Time;
        await run.WaitAsync(faultTime + CommitInterval - run.Faults.Now);
    }

    private Reference RunWithoutFaults(int seed) => WorkloadRun.AfterSetup(_workload, seed, async run =>
        {
            run.Faults.Arm(fault: null);
            await run.ApplyAsync(_workload.Step, _workload.Duration);
            List<RecordedWrite> writes = [.. run.Faults.Writes];
            var afterStep = await run.ReadOutcomeAsync();
            if (_workload.Next is null)
                return new Reference(writes, afterStep, afterStep);
            await run.ApplyAsync(_workload.Next, _workload.Duration);
            return new Reference(writes, afterStep, await run.ReadOutcomeAsync());
        });

    private RunOutcome RunOnlyNextCommit() => WorkloadRun.AfterSetup(_workload, Seed, async run =>
        {
            await run.ApplyAsync(_workload.Next!, _workload.Duration);
            return await run.ReadOutcomeAsync();
        });

    private sealed record Reference(List<RecordedWrite> Writes, RunOutcome AfterStep, RunOutcome AfterNext);
}
