using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>The worker or the reconciler across its restarts, with the faults that currently affect it.</summary>
internal sealed class ControlledProcess(string name, VirtualClock clock)
{
    public const string Worker = "worker";
    public const string Reconciler = "reconciler";

    public string Name => name;

    public ProcessIncarnation? Incarnation { get; set; }

    /// <summary>Until this time, each call of the process blocks before it reaches a server.</summary>
    public TimeSpan FrozenUntil { get; set; }

    public WatchPause? Pause { get; set; }

    /// <summary>The outdated state from which the next incarnation fills its watch caches.</summary>
    public CacheReplay? Replay { get; set; }

    public void Crash() => Incarnation!.Crash();

    public Task WaitWhileFrozenAsync(CancellationToken cancellationToken) =>
        WaitUntilAsync(FrozenUntil, cancellationToken);

    public Task WaitUntilAsync(TimeSpan time, CancellationToken cancellationToken) =>
        time > clock.Elapsed ? Task.Delay(time - clock.Elapsed, clock, cancellationToken) : Task.CompletedTask;
}
