using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Worker.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters.Migration;

/// <summary>Records the phases of a migration, and deletes the nodes that it leaves behind. Thread-safe.</summary>
internal sealed class MigrationWriter(ObjectWriter writer, PodGate pods, OutcomeReporter reporter, TimeProvider time)
{
    /// <summary>Reports the phase before it begins, so that a crash leaves none out of the audit log.</summary>
    public async Task<ClusterStepResult> EnterAsync(
        ClusterRun run,
        MigrationRecord current,
        MigrationPhase phase,
        CancellationToken cancellationToken
    )
    {
        var live = run.Live!;
        var now = DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());
        var next = current with { Phase = phase, Step = current.Step + 1, Since = now };
        var step = $"enter the migration phase {phase}";
        var (done, total) = run.Restarts.EndPhase(run.Snapshot);
        await reporter.ReportProgressAsync(live, run.ProgressOf(step, done, total), cancellationToken);
        await writer.WriteAsync(MigrationPlanning.ToWrite(run.Cluster, next, live, run.Observed), cancellationToken);
        run.CompletedSteps.Add(step);
        return new ClusterStepResult.Replan();
    }

    /// <inheritdoc cref="PodGate.CheckRemovalAsync"/>
    public Task<ClusterStepResult.Wait?> CheckRemovalAsync(
        ClusterRun run,
        string role,
        CancellationToken cancellationToken
    ) =>
        pods.CheckRemovalAsync(
            run,
            from pod in LiveMigration.ObjectsOf(run.Cluster, ResourceType.Pods, role, run.Observed)
            where !pod.IsTerminating
            select pod.Key.Name,
            cancellationToken
        );

    /// <summary>Deletes the StatefulSet or the PVCs of a role.</summary>
    /// <returns>Whether any such object still existed.</returns>
    public async Task<bool> DeleteAsync(
        ClusterRun run,
        ResourceType type,
        string role,
        CancellationToken cancellationToken
    )
    {
        var objects = LiveMigration.ObjectsOf(run.Cluster, type, role, run.Observed).ToList();
        foreach (var live in objects.Where(live => !live.IsTerminating))
        {
            var deletion = new Effect.DeleteObject(live.Key, live.Uid);
            await writer.WriteAsync(deletion, cancellationToken);
            run.RecordOnce(deletion);
        }

        return objects.Count > 0;
    }
}
