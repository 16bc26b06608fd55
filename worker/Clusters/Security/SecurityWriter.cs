using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Worker.Clusters.Security;

/// <summary>Writes the <see cref="SecurityRecord"/> of a cluster. Thread-safe.</summary>
internal sealed class SecurityWriter(IKubernetesApi kubernetes, OutcomeReporter reporter, TimeProvider time)
{
    /// <summary>Reports the phase before it begins, so that a crash leaves none out of the audit log.</summary>
    public Task<ClusterStepResult> EnterAsync(
        ClusterRun run,
        SecurityRecord record,
        CancellationToken cancellationToken
    )
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());
        var value = (record with { Since = now }).Serialize();

        // Each phase has its own rolling restart.
        (run.SettledAt, run.IsLeaderElectionDone) = (null, false);
        var step = $"enter the security phase {record.Phase}";
        return WriteAsync(run, step, value, cancellationToken);
    }

    public Task<ClusterStepResult> AdvanceAsync(
        ClusterRun run,
        SecurityConversion conversion,
        CancellationToken cancellationToken
    ) =>
        conversion.Next is { } next and not SecurityPhase.Enforced
            ? EnterAsync(run, conversion.Record with { Phase = next, Previous = conversion.Phase }, cancellationToken)
            : WriteAsync(run, $"complete the security phase {conversion.Target}", value: null, cancellationToken);

    private async Task<ClusterStepResult> WriteAsync(
        ClusterRun run,
        string step,
        string? value,
        CancellationToken cancellationToken
    )
    {
        var (done, total) = run.Restarts.EndPhase(run.Snapshot);
        await reporter.ReportProgressAsync(run.Live, run.ProgressOf(step, done, total), cancellationToken);
        await kubernetes.AnnotateAsync(run.Live!, MetadataKeys.Security, value, cancellationToken);
        run.CompletedSteps.Add(step);
        return new ClusterStepResult.Replan();
    }
}
