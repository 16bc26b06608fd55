using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Security;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// Stops an update that admission denies, if other writes would precede that of the resource. Those are the record of a
/// scaling or of a security change, and the certificates, and they would outlast a revert.
/// </summary>
internal sealed class AdmissionCheckStep(
    ObjectWriter writer,
    ScalingRecordStep recordScaling,
    SecurityRecordStep recordSecurity,
    LogLevelMarkStep markLogLevels
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var update = run
            .Change?.Effects.OfType<Effect.ApplyObject>()
            .FirstOrDefault(write => write.Exists && write.Desired.Key == run.Desired.Manifest.Key);
        if (update is null || !WritesEarlier(run) || await writer.IsAdmittedAsync(update, cancellationToken))
            return new ClusterStepResult.Continue();

        // The webhook does not record a dry run in the audit log, so the denial must come from the write itself.
        await writer.ApplyAsync(update, cancellationToken);
        run.RecordOnce(update);
        // The denial has ended in between. The next plan no longer knows the previous spec.
        await recordSecurity.ExecuteAsync(run, cancellationToken);
        await recordScaling.ExecuteAsync(run, cancellationToken);
        await markLogLevels.ExecuteAsync(run, cancellationToken);
        return new ClusterStepResult.Replan();
    }

    private static bool WritesEarlier(ClusterRun run) =>
        run.FindEffect<ClusterEffect.MovePartitions>() is { Scaling.IsRecorded: false }
        || run.FindEffect<ClusterEffect.ConvertSecurity>() is not null
        || !ClusterCertificates.TlsNodes(run.Cluster).IsEmpty;
}
