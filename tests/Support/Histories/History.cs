using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// One simulated run of a platform, generated from a seed. It starts with commits, manual changes, faults and crashes.
/// A fault-free phase follows, in which the platform must converge on the last commit.
/// </summary>
internal sealed class History
{
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromHours(2);

    /// <summary>
    /// The time for which the platform must stay converged. It exceeds the delay after which the reconciler repeats a
    /// request.
    /// </summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromMinutes(6);

    private readonly Random _random;
    private readonly SimulationEnvironment _environment;
    private readonly ImmutableArray<HistoryStep> _steps;
    private readonly ManualChangeGenerator _manualChanges;
    private readonly SimulatedProcesses _processes;
    private readonly ProcessSupervisor _worker;
    private readonly ProcessSupervisor _reconciler;
    private readonly FaultScheduler _faults;
    private int _commitCount;

    private History(int seed, InjectedBug bug)
    {
        // Scramble the seed, because adjacent seeds would produce similar random sequences.
        _random = new Random(unchecked((int)(seed * 2654435761L)));
        _environment = new SimulationEnvironment(SimulationEnvironment.ForkRandom(_random));
        _steps = ChainGenerator.ComposeOverlapping(seed).Build().Steps;
        _manualChanges = new ManualChangeGenerator(_environment, SimulationEnvironment.ForkRandom(_random));
        _processes = new SimulatedProcesses(_environment, SimulationEnvironment.ForkRandom(_random), bug);
        _worker = new ProcessSupervisor(
            "worker",
            _environment,
            SimulationEnvironment.ForkRandom(_random),
            _processes.RunWorkerAsync
        );
        _reconciler = new ProcessSupervisor(
            "reconciler",
            _environment,
            SimulationEnvironment.ForkRandom(_random),
            _processes.RunReconcilerAsync
        );
        _faults = new FaultScheduler(_environment, SimulationEnvironment.ForkRandom(_random), _worker, _reconciler);
    }

    public static HistoryReport Run(int seed, InjectedBug bug = InjectedBug.None)
    {
        var history = new History(seed, bug);
        var loop = new SimulationLoop(
            history._environment.Clock,
            SimulationLimits.Strict with
            {
                MaxSteps = 5_000_000,
                MaxTime = TimeSpan.FromDays(2),
            }
        );
        string? failure;
        try
        {
            failure = loop.Run(history.RunAsync);
        }
        catch (Exception exception)
        {
            failure = exception.ToString();
        }

        return HistoryReport.Of(seed, failure, history._environment, loop.Steps);
    }

    /// <summary>Runs the history.</summary>
    /// <returns>A description of the failure, or null if the history passed.</returns>
    private async Task<string?> RunAsync()
    {
        using var shutdown = new CancellationTokenSource();
        var steps = new Queue<HistoryStep>(_steps);
        Push(steps.Dequeue());
        Task[] running =
        [
            _environment.Nodes.RunAsync(shutdown.Token),
            _worker.RunAsync(shutdown.Token),
            _reconciler.RunAsync(shutdown.Token),
        ];
        _faults.Start();
        await Task.WhenAll(
            RepeatAsync(steps.Count, 200, () => PushNextAsync(steps.Dequeue())),
            RepeatAsync(_random.Next(6), 300, _manualChanges.ApplyRandomChangeAsync),
            RepeatAsync(_random.Next(6), 300, _faults.RunRandomIncidentAsync)
        );
        _faults.Stop();
        Push(_steps[^1] with { Description = "last" });
        var failure = await VerifyConvergenceAsync();
        shutdown.Cancel();
        await Task.WhenAll(running);
        return failure;
    }

    private async Task<string?> VerifyConvergenceAsync()
    {
        var convergence = new ConvergenceChecker(_environment);
        var start = _environment.Clock.Elapsed;
        string? difference;
        while (
            (difference = await convergence.FindDifferenceAsync()) is not null
            && _environment.Clock.Elapsed - start < ConvergenceTimeout
        )
            await Task.Delay(TimeSpan.FromSeconds(20), _environment.Clock);
        _environment.Recorder.Increment("seconds to converge", (long)(_environment.Clock.Elapsed - start).TotalSeconds);
        if (difference is not null)
            return $"not converged after {ConvergenceTimeout}: {difference}";
        var eventCount = PlanEventCount;
        await Task.Delay(QuietPeriod, _environment.Clock);
        return await convergence.FindDifferenceAsync() is { } laterDifference
                ? $"diverged again after converging: {laterDifference}"
            : PlanEventCount > eventCount ? "more changes were requested, blocked or unblocked after converging"
            : convergence.FindUnfinishedRequests().FirstOrDefault()
                ?? _environment.Bus.Verify().Findings.FirstOrDefault()?.Describe();
    }

    private long PlanEventCount =>
        new[] { "requested", "blocked", "unblocked" }.Sum(eventName =>
            _environment.Recorder.Counts.GetValueOrDefault($"event change.{eventName}.v1")
        );

    private Task PushNextAsync(HistoryStep step)
    {
        // A force push replaces up to four commits, so a newer head can have fewer ancestors.
        if (_random.Next(16) == 0)
        {
            _commitCount = Math.Max(0, _commitCount - _random.Next(1, 5));
            step = step with { Description = $"with force: {step.Description}" };
        }

        Push(step);
        return Task.CompletedTask;
    }

    private void Push(HistoryStep step)
    {
        _environment.Trace.Add($"push {step.Description}");
        _environment.Recorder.Increment("commits");
        _environment.Repository.Push(new Push(step.Description, step.Files, ++_commitCount));
        if (_random.Next(3) > 0)
            _processes.Hook?.Signal();
    }

    private async Task RepeatAsync(int times, int maxDelaySeconds, Func<Task> action)
    {
        var random = SimulationEnvironment.ForkRandom(_random);
        for (var done = 0; done < times; done++)
        {
            await Task.Delay(TimeSpan.FromSeconds(random.NextDouble() * maxDelaySeconds), _environment.Clock);
            await action();
        }
    }
}
