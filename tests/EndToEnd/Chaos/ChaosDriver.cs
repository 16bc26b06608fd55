using System.Diagnostics;
using GitOpsKafka.Tests.EndToEnd.Chaos.Checks;
using GitOpsKafka.Tests.EndToEnd.Chaos.Faults;
using GitOpsKafka.Tests.EndToEnd.Chaos.Observation;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos;

/// <summary>
/// Pushes the commits and injects the faults of a schedule, and waits for each recovery. Not thread-safe.
/// </summary>
internal sealed class ChaosDriver(
    EmptyCluster cluster,
    ChaosInstallation installation,
    Observations observations,
    Timeline timeline
)
{
    /// <summary>The kubelet waits up to 5 minutes before it restarts a container that has crashed repeatedly.</summary>
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromMinutes(7);

    /// <summary>The worker removes a leftover throttle after two checks that are 5 minutes apart.</summary>
    private static readonly TimeSpan ConvergenceLimit = TimeSpan.FromMinutes(12);

    /// <summary>With internal TLS, each of the three phases of a CA rotation waits 3 minutes and restarts nodes.</summary>
    private static readonly TimeSpan CaRotationTime = TimeSpan.FromMinutes(15);

    /// <summary>Exceeds the time for which all nodes are up between two steps of a rolling restart.</summary>
    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(5);

    /// <summary>A command that hangs must not keep a run from reporting its result.</summary>
    private static readonly TimeSpan PollLimit = TimeSpan.FromMinutes(4);

    private readonly FaultFactory _factory = new(
        cluster,
        DesiredPlatform.Namespace,
        DesiredPlatform.Cluster,
        installation.RelabelAsync
    );

    public List<InjectedFault> Faults { get; } = [];

    public List<ScheduledCommit> Commits { get; } = [];

    public List<(string Fault, TimeSpan Duration)> Recoveries { get; } = [];

    /// <summary>The time from the last recovery until everything had converged, or null if it has not.</summary>
    public TimeSpan? ConvergenceTime { get; private set; }

    /// <summary>Runs the schedule until everything has converged, or until a time limit is exceeded.</summary>
    /// <returns>What did not recover or converge in time, or an empty list.</returns>
    public async Task<List<string>> RunAsync(ChaosSchedule schedule)
    {
        var started = Stopwatch.GetTimestamp();
        foreach (var round in schedule.Rounds)
        {
            if (round.Start - Stopwatch.GetElapsedTime(started) is { Ticks: > 0 } remaining)
                await Task.Delay(remaining);
            if (await RunAsync(round, schedule.Initial.Voters) is { Count: > 0 } problems)
                return problems;
        }

        if (schedule.LastCommit is not null)
            await PushAsync(schedule.LastCommit);
        var head = await cluster.WorkingCopy.GitAsync(CancellationToken.None, "rev-parse", "HEAD");
        var check = new ConvergenceCheck(cluster, observations, Commits[^1].Platform, head);
        var ended = Stopwatch.GetTimestamp();
        var differences = await WaitAsync(
            "convergence",
            async () =>
                [
                    .. await installation.FindOtherVolumesAsync(Commits[^1].Platform.BrokerVolume),
                    .. await check.FindDifferencesAsync(),
                ],
            Commits[^1].Platform.CaRotation is not null ? ConvergenceLimit + CaRotationTime : ConvergenceLimit
        );
        if (differences.Count == 0)
            ConvergenceTime = Stopwatch.GetElapsedTime(ended);
        return differences;
    }

    private async Task<List<string>> RunAsync(ChaosRound round, IReadOnlyList<int> voters)
    {
        await installation.BindVolumesToMachinesAsync();
        var volume = round.CommitBefore.Platform.BrokerVolume;
        var fault = await _factory.CreateAsync(round.Fault, round.Variant, round.TargetSeed, volume);
        await fault.PrepareAsync();
        await PushAsync(round.CommitBefore);
        await Task.Delay(round.Lead);
        if (fault.Kind is FaultKind.FullBrokerDisk or FaultKind.LostVolume)
        {
            // These faults expect that a broker has only the one volume.
            if (
                await WaitAsync("single volume", () => installation.FindOtherVolumesAsync(volume), ConvergenceLimit) is
                { Count: > 0 } others
            )
                return others;
        }
        if (fault.Impact.DestroysData && fault.Impact.Pods.Any(pod => PodState.NodeIdOf(pod) is not null))
        {
            if (await WaitForRedundancyAsync(voters) is { Count: > 0 } missing)
                return missing;
        }

        await InjectAndHealAsync(fault, round);
        var healed = Faults[^1].Healed;
        var check = new RecoveryCheck(observations, voters, healed, minHealthyTime: TimeSpan.FromSeconds(3));
        var unrecovered = await WaitAsync("recovery", () => Task.FromResult(check.FindUnrecovered()), RecoveryLimit);
        if (unrecovered.Count == 0)
            Recoveries.Add((fault.Description, DateTimeOffset.UtcNow - healed));
        return unrecovered;
    }

    private async Task InjectAndHealAsync(IFault fault, ChaosRound round)
    {
        timeline.Add("FAULT", $"{fault.Kind} begins: {fault.Description}");
        var from = DateTimeOffset.UtcNow;
        var injected = from;
        try
        {
            await fault.InjectAsync();
            injected = DateTimeOffset.UtcNow;
            timeline.Add("FAULT", $"{fault.Kind} has taken effect");
            if (round.CommitDuring is not null)
                await PushAsync(round.CommitDuring);
            await Task.Delay(round.Hold);
        }
        finally
        {
            var until = DateTimeOffset.UtcNow;
            await fault.HealAsync();
            Faults.Add(new InjectedFault(fault, from, injected, until, DateTimeOffset.UtcNow));
            timeline.Add("FAULT", $"{fault.Kind} has ended");
        }
    }

    private async Task PushAsync(ScheduledCommit commit)
    {
        var sha = await installation.PushAsync(commit.Subject, commit.Platform);
        Commits.Add(commit);
        timeline.Add("COMMIT", $"{sha[..7]} {commit.Subject}");
    }

    /// <summary>Waits until all replicas and voters are up, and no rolling restart takes the next one down.</summary>
    /// <returns>What is down at the time limit.</returns>
    private Task<List<string>> WaitForRedundancyAsync(IReadOnlyList<int> voters)
    {
        var lastMissing = DateTimeOffset.UtcNow;
        return WaitAsync("full redundancy", () => Task.FromResult(FindMissing()), ConvergenceLimit);

        List<string> FindMissing()
        {
            var now = DateTimeOffset.UtcNow;
            var missing = new RecoveryCheck(observations, voters, now - RestartPause, TimeSpan.Zero).FindUnrecovered();
            if (missing.Count > 0)
                lastMissing = now;
            return missing.Count > 0 || now - lastMissing >= RestartPause ? missing : ["a node has only just returned"];
        }
    }

    /// <summary>Polls until there is no problem, and adds the problems to the timeline twice a minute.</summary>
    /// <returns>The problems that remain at the time limit.</returns>
    private async Task<List<string>> WaitAsync(string goal, Func<Task<List<string>>> findProblems, TimeSpan limit)
    {
        var started = Stopwatch.GetTimestamp();
        for (var reported = TimeSpan.Zero; ; )
        {
            var pollStarted = Stopwatch.GetTimestamp();
            var problems = await findProblems().WaitAsync(PollLimit);
            var elapsed = Stopwatch.GetElapsedTime(started);
            if (problems.Count == 0)
            {
                timeline.Add("wait", $"{goal} after {Timeline.Format(elapsed)}");
                return [];
            }

            if (elapsed > limit)
                return problems.ConvertAll(problem => $"no {goal} after {Timeline.Format(elapsed)}: {problem}");
            if (elapsed - reported > TimeSpan.FromSeconds(30))
            {
                timeline.Add("wait", $"no {goal} yet: {string.Join("; ", problems.Take(4))}");
                reported = elapsed;
            }

            // A poll that runs a command must leave the CPUs to the pods for at least as long.
            await Task.Delay(TimeSpan.FromMilliseconds(500) + Stopwatch.GetElapsedTime(pollStarted));
        }
    }
}
