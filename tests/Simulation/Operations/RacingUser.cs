using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>Acts between two requests of the worker, which otherwise take no simulated time.</summary>
internal sealed class RacingUser(TargetedFaults faults)
{
    /// <summary>Restarts the worker with intercepted writes.</summary>
    public static async Task<RacingUser> JoinAsync(SimulatedPlatform platform)
    {
        var faults = new TargetedFaults(platform.Environment);
        platform.DecoratePorts = faults.Decorate;
        platform.Kill(ControlledProcess.Worker);
        await platform.WaitAsync(TimeSpan.FromMinutes(1));
        return new RacingUser(faults);
    }

    public void CrashWorker() => faults.Worker.Crash();

    /// <summary>Acts after the first write that fulfills the condition.</summary>
    public Task ActOnceAsync(Func<bool> condition, Func<Task> act)
    {
        var action = new TaskCompletionSource<Task>(TaskCreationOptions.RunContinuationsAsynchronously);
        faults.Written += () =>
        {
            if (!action.Task.IsCompleted && condition())
                action.SetResult(act());
        };
        return AwaitAsync();

        async Task AwaitAsync() => await await action.Task;
    }
}
