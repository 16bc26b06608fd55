using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>Runs a workload with one fault at a time, and compares it with runs without faults. Thread-safe.</summary>
internal sealed class WorkloadSweep
{
    public const int Seed = 1;
    private const int OtherSeed = 2;

    /// <summary>Covers the longest backoff of a retry, and the check for changes without progress.</summary>
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(15);

    /// <summary>How long a fault lasts before the next commit is pushed.</summary>
    private static readonly TimeSpan CommitInterval = TimeSpan.FromSeconds(30);

    private static readonly ReferenceRun StepOnly = new(Seed, HasStep: true, HasNext: false, IsLate: false);

    private readonly Workload _workload;
    private readonly ReferenceRecord _step;
    private readonly ConcurrentDictionary<ReferenceRun, Lazy<ReferenceRecord>> _references = [];

    public WorkloadSweep(Workload workload)
    {
        _workload = workload;
        _step = ReferenceOf(StepOnly);
    }

    public string Name => _workload.Name;

    /// <summary>The writes of the operation in the run without faults.</summary>
    public IReadOnlyList<RecordedWrite> Writes => _step.Writes;

    public List<Fault> PlanFaults() =>
        FaultPoints.Plan(_workload, _step, () => ReferenceOf(StepOnly with { HasNext = _workload.Next is not null }));

    /// <summary>
    /// Runs the workload with a fault. If the result differs when the platform is first at rest, a retry may be due
    /// later. The run then continues, and is compared with references that have continued for as long.
    /// </summary>
    public (List<Failure> Failures, IReadOnlyList<string> Trace) Run(Fault fault)
    {
        var expectation = ExpectationOf(fault, isLate: false);
        var (failure, late, trace) = WorkloadRun.AfterSetup<(Failure?, RunOutcome?, IReadOnlyList<string>)>(
            _workload,
            Seed,
            async run =>
            {
                if (!await TryApplyAsync(run, fault))
                    return (new Failure("the write of the fault did not occur", $"{fault.Write}"), null, run.Trace);
                if (fault.HasFired(run.Faults) && expectation.Check(await run.ReadOutcomeAsync()).Count == 0)
                    return (null, null, []);
                await run.RestAsync(RecoveryTime);
                return fault.HasFired(run.Faults)
                    ? (null, await run.ReadOutcomeAsync(), run.Trace)
                    : (new Failure($"{fault.GetType().Name} did not fire", "no process was affected"), null, run.Trace);
            }
        );
        if (failure is not null)
            return ([failure], trace);
        return (late is null ? [] : ExpectationOf(fault, isLate: true).Check(late), trace);
    }

    /// <returns>False if the write of the fault did not occur.</returns>
    private async Task<bool> TryApplyAsync(WorkloadRun run, Fault fault)
    {
        run.Faults.Arm(fault);
        if (fault.NextCommit == NextCommit.DuringFault)
        {
            await run.PushAsync(_workload.Step);
            var faultTime = Writes.First(recorded => recorded.Write == fault.Write).Time;
            await run.WaitAsync(faultTime + CommitInterval - run.Faults.Now);
        }
        else
        {
            await run.ApplyAsync(_workload.Step, _workload.Duration);
        }

        if (run.Faults.VersionAtTrigger is null)
            return false;
        if (fault.NextCommit != NextCommit.Omitted && _workload.Next is { } next)
        {
            fault.BeforeNextCommit(run.Faults);
            await run.ApplyAsync(next, _workload.Duration);
        }

        if (fault.StartAtRest(run.Faults))
            await run.SettleAsync();
        return true;
    }

    private Expectation ExpectationOf(Fault fault, bool isLate)
    {
        var hasNext = fault.NextCommit != NextCommit.Omitted && _workload.Next is not null;
        var reference = new ReferenceRun(Seed, HasStep: true, hasNext, isLate);
        var expectation = Expectation.Learn(
            ReferenceOf(reference).Outcome,
            ReferenceOf(reference with { Seed = OtherSeed }).Outcome
        ) with
        {
            HasOutdatedView = fault is Fault.HiddenEvents,
            HasOldMetadata = fault is Fault.KafkaLagsAtNextCommit,
            HasCrash = fault is Fault.CrashBefore or Fault.CrashAfter or Fault.StaleSuccessor,
            HasErasure = fault is Fault.ConditionsErased,
            HasLateRestart = fault is Fault.Freeze { Write.Kind: "delete Pod" },
        };
        if (fault.NextCommit != NextCommit.DuringFault)
            return expectation;
        expectation = expectation.Or(ReferenceOf(reference with { HasStep = false }).Outcome);

        // A fault that postpones a delay lets the next commit arrive before its deadline.
        return _step.Outcome.Snapshot.Objects.Values.Any(json => json.TextAt("spec", "type") == "delayed-deletion")
            ? expectation.Or(ReferenceOf(reference with { IsOvertaken = true }).Outcome)
            : expectation;
    }

    private ReferenceRecord ReferenceOf(ReferenceRun reference) =>
        _references.GetOrAdd(reference, new Lazy<ReferenceRecord>(() => RunWithoutFaults(reference))).Value;

    private ReferenceRecord RunWithoutFaults(ReferenceRun reference) =>
        WorkloadRun.AfterSetup(_workload, reference.Seed, async run =>
        {
            run.Faults.Arm(fault: null);
            if (reference.IsOvertaken)
            {
                await run.PushAsync(_workload.Step);
                await run.WaitAsync(CommitInterval);
            }
            else if (reference.HasStep)
                await run.ApplyAsync(_workload.Step, _workload.Duration);
            if (reference.HasNext)
                await run.ApplyAsync(_workload.Next!, _workload.Duration);
            if (reference.IsLate)
                await run.RestAsync(RecoveryTime);
            return new ReferenceRecord(
                [.. run.Faults.Writes],
                new Dictionary<string, TimeSpan>(run.Faults.Broker.LastMetadataReads),
                run.Faults.Now,
                await run.ReadOutcomeAsync()
            );
        });

    private sealed record ReferenceRun(int Seed, bool HasStep, bool HasNext, bool IsLate, bool IsOvertaken = false);
}
