using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Sla;

namespace GitOpsKafka.Worker.Clusters.Monitoring;

/// <summary>
/// Pauses a rolling restart or a rebalance before its next step during a suspension, or while an error budget burns too
/// fast. The latter is decided from the probes, so a worker that takes over decides the same. Thread-safe.
/// </summary>
internal sealed class PauseGate(SlaHistoryStore store, OutcomeReporter reporter, WatchCaches caches, TimeProvider time)
{
    /// <summary>The time that a canary needs to connect and send its first probes.</summary>
    private static readonly TimeSpan CanaryStartTime = TimeSpan.FromSeconds(10);

    /// <summary>Exceeds the longest timeout of a probe, so all probes before a change have a result by then.</summary>
    private static readonly TimeSpan BaselineSettleTime = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Finds when the change began. If the run resumes an interrupted attempt, the probes since then count for its
    /// outcome.
    /// </summary>
    public async Task BeginAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var live = run.Live;
        var now = time.GetUtcNow();
        var earlierStart = live is null
            ? null
            : ChangeStart.Of(live, run.Observed, run.Request, run.IsLastWriterOf(live));
        run.ChangeStart = earlierStart ?? now;
        run.Restarts.OfResumedChange = earlierStart is null ? 0 : run.Request.Restarts;
        if (live is null || earlierStart is not { } start || run.Cluster.Canary() is null)
            return;
        var probes = await store.LoadAsync(live, cancellationToken);
        // The time before the request belongs to an attempt that has its own outcome, or to a rebalance that was still
        // waiting. A period that is shorter than a bucket of the history would count the whole bucket.
        var attemptStart = run.Request.PublishedAt > start ? run.Request.PublishedAt.Value : start;
        if (run.Request.PublishedAt is null || now - attemptStart >= SlaHistory.FinestResolution)
            run.Impact.EarlierProbes = probes.GetHistory().Total(attemptStart, now);
        run.Pausing.IsTakenOver = probes.FirstResultAt is not { } first || first > start;
    }

    /// <summary>
    /// Ends a pause that no longer delays anything, because no step is left or a user delays the steps.
    /// </summary>
    public async Task ReleaseAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.Pausing.Step is { } step && run.Live is not null)
            await ResumeAsync(run, step, "the error budget no longer delays a step", cancellationToken);
    }

    public Pause? FindSuspension(ClusterRun run) => RunFacts.FindSuspension(run, run.Live, caches);

    /// <summary>Decides whether the next step may be taken.</summary>
    /// <returns>The wait; null if the step may be taken now.</returns>
    public async Task<ClusterStepResult.Wait?> CheckAsync(
        ClusterRun run,
        PausableStep step,
        CancellationToken cancellationToken
    )
    {
        if (FindSuspension(run) is { } suspension)
        {
            await ReleaseAsync(run, cancellationToken);
            return new ClusterStepResult.Wait(suspension.WaitingFor) { IsPaused = true, Remedy = suspension.Message };
        }

        if (
            run.Cluster.Objectives() is not { Pause: { } policy } objectives
            || !objectives.Indicators.Any()
            || run.Live is not { } live
        )
            return null;
        var probes = await store.LoadAsync(live, cancellationToken);
        var burn = step.Since is { } since ? FindBurn(run, probes, objectives, policy.Window, since) : null;
        if (burn is null && step.Since is not null && IsCanaryStarting(run, probes))
            return new ClusterStepResult.Wait("the canary to measure the cluster") { IsPaused = true };

        var resumeReason = burn is null ? "the burn rate is below its limit" : await TryRepairAsync(run, step, burn);
        if (resumeReason is not null)
        {
            await ResumeAsync(run, step, resumeReason, cancellationToken);
            return null;
        }

        probes.IsPaused = true;
        run.Pausing.Step = step;
        if (run.Impact.Pause is null)
        {
            var pause = new PauseData(time.GetUtcNow(), null, SlaText.Name(burn!.Indicator), Math.Round(burn.Rate, 1));
            run.Impact.BeginPause(pause);
            // A worker that takes over must see the probes that caused the pause.
            probes.IsSaveRequested = true;
            await ReportAsync(run, step, $"pause the {step.Work}: {burn.Describe()}", pause, cancellationToken);
        }

        // A changing number of bad probes ends the backoff of the wait, so the change resumes without a delay.
        return new ClusterStepResult.Wait(burn!.DescribeWait()) { IsPaused = true, Progress = $"{burn.BadProbes}" };
    }

    private async Task ResumeAsync(
        ClusterRun run,
        PausableStep step,
        string reason,
        CancellationToken cancellationToken
    )
    {
        run.Pausing.Step = null;
        if (run.Impact.EndPause(time.GetUtcNow()) is not { } ended)
            return;
        (await store.LoadAsync(run.Live!, cancellationToken)).IsPaused = false;
        await ReportAsync(run, step, $"resume the {step.Work}: {reason}", ended, cancellationToken);
    }

    private ExcessiveBurn? FindBurn(
        ClusterRun run,
        ClusterProbes probes,
        Objectives objectives,
        TimeSpan window,
        DateTimeOffset since
    )
    {
        var now = time.GetUtcNow();
        var history = probes.GetHistory();
        var byBroker = probes.GetRecent(now - window);
        // The stored history has the part of the window that the previous worker measured.
        var inherited = history
            .Between(now - window, now)
            .Where(bucket => probes.FirstResultAt is not { } first || (first > now - window && bucket.End <= first));
        var recent = ProbeTotals.Sum([.. byBroker.Values, .. inherited.Select(bucket => bucket.Totals)]);
        // The baseline is kept once it is complete, because the history loses its resolution after an hour.
        var baseline =
            run.Pausing.Baseline is { } kept && kept.Since == since ? kept.Totals : history.TotalBefore(since, window);
        if (probes.Uid is not null && now - since > BaselineSettleTime)
            run.Pausing.Baseline = (since, baseline);
        return ExcessiveBurn.Find(objectives, recent, byBroker, baseline);
    }

    /// <summary>
    /// Returns whether this worker has only just begun to probe the cluster, so that its first failures may not have
    /// timed out yet. The wait for a canary that does not start is limited, because no data must not stop a change.
    /// </summary>
    private bool IsCanaryStarting(ClusterRun run, ClusterProbes probes)
    {
        var canary = run.Cluster.Canary()!;
        var measuringTime = canary.Timeout + (2 * canary.Interval);
        var now = time.GetUtcNow();
        if (probes.FirstResultAt is { } first)
            return now - first < measuringTime;
        run.Pausing.CanaryAwaitedSince ??= now;
        return now - run.Pausing.CanaryAwaitedSince < CanaryStartTime + measuringTime;
    }

    /// <summary>
    /// Lets the step act on a broker that keeps failing. A fault that has ended leaves the window by itself, so this
    /// applies only after the pause has lasted for a whole window.
    /// </summary>
    /// <returns>The reason to resume; null if the step cannot repair the fault.</returns>
    private async Task<string?> TryRepairAsync(ClusterRun run, PausableStep step, ExcessiveBurn burn)
    {
        if (burn.Culprit is not { } broker)
            return null;
        var isPersistent =
            run.Pausing.FailingBroker == broker || time.GetUtcNow() - run.Impact.Pause?.Since >= burn.Window;
        if (!isPersistent || !await step.TargetBrokerAsync(broker))
            return null;
        run.Pausing.FailingBroker = broker;
        return $"the next step may repair broker {broker}, which causes the bad probes";
    }

    private Task ReportAsync(
        ClusterRun run,
        PausableStep step,
        string text,
        PauseData pause,
        CancellationToken cancellationToken
    )
    {
        var progress = run.ProgressOf(text, step.Done, step.Total) with { Pause = pause };
        return reporter.ReportProgressAsync(run.Live, progress, cancellationToken);
    }
}
