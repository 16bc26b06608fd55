namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>A simulated platform without faults: its processes apply each commit, and nothing else happens.</summary>
internal sealed class FaultFreePlatform
{
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromHours(2);

    /// <summary>The time within which any automatic follow-up of a change has started.</summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromMinutes(1);

    private readonly SimulationEnvironment _environment;
    private readonly SimulatedProcesses _processes;
    private readonly ProcessSupervisor _worker;
    private readonly ProcessSupervisor _reconciler;

    public FaultFreePlatform(SimulationEnvironment environment, Random random)
    {
        _environment = environment;
        _processes = new SimulatedProcesses(environment, SimulationEnvironment.ForkRandom(random), InjectedBug.None);
        _worker = new ProcessSupervisor(
            "worker",
            environment,
            SimulationEnvironment.ForkRandom(random),
            _processes.RunWorkerAsync
        );
        _reconciler = new ProcessSupervisor(
            "reconciler",
            environment,
            SimulationEnvironment.ForkRandom(random),
            _processes.RunReconcilerAsync
        );
    }

    /// <summary>
    /// Runs the processes until <paramref name="scenario"/> completes. The first commit must already be pushed.
    /// </summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> scenario)
    {
        using var shutdown = new CancellationTokenSource();
        Task[] running =
        [
            _environment.Nodes.RunAsync(shutdown.Token),
            _worker.RunAsync(shutdown.Token),
            _reconciler.RunAsync(shutdown.Token),
        ];
        var result = await scenario();
        shutdown.Cancel();
        await Task.WhenAll(running);
        return result;
    }

    /// <summary>Makes the reconciler read the repository immediately.</summary>
    public void TriggerReconcile() => _processes.Hook?.Signal();

    /// <summary>Kills the worker. It restarts within 21 seconds.</summary>
    public void KillWorker() => _worker.Kill();

    /// <summary>Kills the reconciler. It restarts within 21 seconds.</summary>
    public void KillReconciler() => _reconciler.Kill();

    /// <summary>Waits until the platform matches the last commit.</summary>
    public async Task WaitForConvergenceAsync()
    {
        var convergence = new ConvergenceChecker(_environment);
        var start = _environment.Clock.Elapsed;
        while (await convergence.FindDifferenceAsync() is { } difference)
        {
            if (_environment.Clock.Elapsed - start > ConvergenceTimeout)
                throw new TimeoutException($"not converged after {ConvergenceTimeout}: {difference}");
            await Task.Delay(TimeSpan.FromSeconds(20), _environment.Clock);
        }

        await Task.Delay(QuietPeriod, _environment.Clock);
    }
}
