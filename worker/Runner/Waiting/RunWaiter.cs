namespace GitOpsKafka.Worker.Runner.Waiting;

/// <summary>
/// Waits between the steps of one run, reports the wait and applies the deadlines. Each wait returns the outcome of the
/// change, or null when the next step is due. Not thread-safe.
/// </summary>
/// <param name="parent">See <see cref="IKindController.ParentOf"/>. Null for a deletion.</param>
internal sealed class RunWaiter(
    IKindController controller,
    Run run,
    ResourceKey? parent,
    ProgressDeadlineFactory deadlines,
    CachedReader cache,
    OutcomeReporter reporter,
    TimeProvider time
)
{
    private readonly ProgressDeadline _rollout = deadlines.StartRollout();
    private readonly ProgressDeadline _admission = deadlines.Start(deadlines.DependencyTimeout);
    private (string Reason, long At) _lastReport;
    private string _lastDenial = "";

    /// <summary>Whether the run waits for an unreachable server. Otherwise its change is delivered again.</summary>
    public bool WaitsForServers => parent is not null || run is DeleteRun;

    /// <summary>Records the state of the watch caches, so that a change during the step ends the next wait.</summary>
    public void BeginStep()
    {
        _rollout.BeginObservation();
        _admission.BeginObservation();
        run.Dependency.BeginObservation();
    }

    /// <summary>Fails the change, because a server rejected it.</summary>
    public async Task<Outcome> RejectAsync(string reason, string message, CancellationToken cancellationToken)
    {
        var failed = new Outcome.Failed(reason, message, IsRetried: false);
        if (parent is null)
            return failed;
        return await TryReportAsync(new Health.Stalled(reason, message), cancellationToken) ?? failed;
    }

    /// <summary>Waits for the pods of the resource.</summary>
    public async Task<Outcome?> WaitForRolloutAsync(
        StepResult.Requeue wait,
        RolloutDeadline deadline,
        CancellationToken stoppingToken
    )
    {
        if (run.IsSuperseded)
            return new Outcome.Superseded(0);
        await controller.ReportAsync(run, new Health.Progressing("Progressing", wait.Message), stoppingToken);
        _rollout.Timeout = deadline.Timeout;
        _rollout.IsSuspended = deadline.IsSuspended;
        if (deadline.IsIntentional)
            _rollout.Renew();
        if (await _rollout.WaitWithBackoffAsync(wait.Progress, run.SupersededToken, stoppingToken))
            return null;
        return await GiveUpAsync(wait.Reason, deadline.DescribeExpiry(wait.Message), stoppingToken);
    }

    /// <summary>Waits until the webhook has observed the other changes of the same commit.</summary>
    public async Task<Outcome?> WaitForAdmissionAsync(AdmissionDeniedException denial, CancellationToken stoppingToken)
    {
        var hasOwnHealth = controller.DerivesStatusFromPods && run.Resource.Live is not null;
        if (parent is not null && !hasOwnHealth)
        {
            var wait = new StepResult.Requeue(denial.Reason, denial.Message);
            return await WaitForDependencyAsync(wait, denial, stoppingToken);
        }

        if (run.IsSuperseded)
            return new Outcome.Superseded(0);
        // Topics are deleted concurrently with their cluster, whose deletion is denied until they are gone (GEN-08).
        if (run is DeleteRun)
            return await _admission.WaitAsync("", stoppingToken)
                ? null
                : new Outcome.Failed(denial.Reason, denial.Message, IsRetried: true);
        if (_lastDenial != denial.Message)
            await reporter.ReportDelayedAsync(
                run.Request,
                run.Resource.Live,
                $"Kubernetes to accept the resource ({denial.Message})",
                stoppingToken
            );
        _lastDenial = denial.Message;
        // The status would clear a retried failure immediately, because the live resource is healthy.
        return await _admission.WaitWithBackoffAsync(denial.Message, run.SupersededToken, stoppingToken)
            ? null
            : new Outcome.Failed(denial.Reason, denial.Message, IsRetried: false);
    }

    /// <summary>Waits for a server or another resource, as long as the status of the parent keeps changing.</summary>
    /// <param name="failure">The failure that caused the wait; null if the controller requested it.</param>
    public async Task<Outcome?> WaitForDependencyAsync(
        StepResult.Requeue wait,
        Exception? failure,
        CancellationToken stoppingToken
    )
    {
        if (run is DeleteRun deletion)
        {
            if (failure is ServerApiException)
                deletion.ServerFailure = wait.Reason;
            // A confirmation has replaced the last report in the status.
            if (run.ConfirmedAt is not null)
                _lastReport = default;
        }

        run.ConfirmedAt = null;
        var liveParent = parent is null ? null : await cache.GetParentAsync(parent, stoppingToken);
        // A reference to the parent is immutable, so creating the new parent would not lift the denial.
        var isDeniedMove =
            failure is AdmissionDeniedException
            && run.Resource.Live is { } live
            && ResourceKinds.ParentOf(live) != parent;
        var isParentMissing = parent is not null && liveParent is null && !isDeniedMove;
        var health = isParentMissing ? MissingParent.Waiting(parent!) : HealthOf(wait);
        if (IsReportDue(health) && await TryReportAsync(health, stoppingToken) is { } rejected)
            return rejected;
        if (run.IsSuperseded)
            return new Outcome.Superseded(0);
        if (liveParent is { IsTerminating: true })
            return new Outcome.Failed(
                "ClusterBeingDeleted",
                $"{parent} is being deleted; {run.Request.Resource} will be reconciled when it is recreated",
                IsRetried: true
            );
        if (await run.Dependency.WaitAsync(wait, failure, liveParent, stoppingToken))
            return null;
        if (!isParentMissing)
            return await GiveUpAsync(health.Reason, health.Message, stoppingToken);
        // The status already says ClusterNotFound, which the reconciler acts on. A parent may not lift a denial.
        var message = failure is AdmissionDeniedException ? $"{health.Message}; {failure.Message}" : health.Message;
        return new Outcome.Failed(health.Reason, message, IsRetried: true);
    }

    /// <summary>Ends the change, so that the reconciler requests it again if Git still has it.</summary>
    public async Task<Outcome> RequestConfirmationAsync(string message, CancellationToken cancellationToken)
    {
        // The reconciler recognizes another failure with the same reason only by a new transition time.
        const string Reason = FailedAttempt.UpdateUnconfirmed;
        if (
            parent is not null
            && run.Resource.Live?.FindTrueCondition(FailedAttempt.ConditionType)?.Reason == Reason
            && await TryReportAsync(new Health.Retrying(Reason, message), cancellationToken) is { } rejected
        )
            return rejected;
        return await GiveUpAsync(Reason, message, cancellationToken);
    }

    /// <summary>Fails the change, and leaves the next attempt to the reconciler.</summary>
    public async Task<Outcome> GiveUpAsync(string reason, string message, CancellationToken cancellationToken)
    {
        var health = new Health.Retrying(reason, message) { IsRetryPending = true };
        return await TryReportAsync(health, cancellationToken) ?? new Outcome.Failed(reason, message, IsRetried: true);
    }

    /// <summary>
    /// Limits the rate of status updates. Copy progress differs in every step, and the message of a failure may. While
    /// many changes wait for the same dependency, each reports only a new reason.
    /// </summary>
    private bool IsReportDue(Health health)
    {
        if (_lastReport.Reason == health.Reason)
        {
            var isTooEarly = time.GetElapsedTime(_lastReport.At) < OutcomeReporter.MinReportInterval;
            if (isTooEarly || run is DeleteRun || run.Dependency.IsBackingOff)
                return false;
        }

        _lastReport = (health.Reason, time.GetTimestamp());
        return true;
    }

    /// <returns>The outcome if the API server rejected the report; otherwise null.</returns>
    private async Task<Outcome?> TryReportAsync(Health health, CancellationToken cancellationToken)
    {
        // The loop that finalizes a terminating resource also reports its status.
        if (run is DeleteRun { IsObjectDeleted: true })
            return null;
        try
        {
            await controller.ReportAsync(run, health, cancellationToken);
            return null;
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            return new Outcome.Failed(rejection.Reason, rejection.Message, IsRetried: false);
        }
    }

    private static Health HealthOf(StepResult.Requeue wait) =>
        wait.Progress.Length > 0
            ? new Health.Progressing(wait.Reason, wait.Message)
            : new Health.Retrying(wait.Reason, wait.Message);
}
