using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Worker.Clusters.Configuration;

namespace GitOpsKafka.Worker.ExternalClusters;

/// <summary>Applies and deletes an ExternalKafkaCluster. It sets the quotas once the resource is applied.</summary>
internal sealed class ExternalClusterController(ReportingApplier resources, ObjectWriter writer, QuotaWriter quotas)
    : ConnectionController<ExternalKafkaCluster>(resources, writer)
{
    public override async Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (QuotaWriter.LacksRecord(run, run.Resource.Live) && ExternalReasons.IsUsable(run.Resource.Live!))
            await quotas.RecordRemovalsAsync(run, run.Resource.ToObservedState(), cancellationToken);
        var result = await base.ApplyAsync(run, cancellationToken);
        var observed = run.Resource.ToObservedState();
        if (
            result is Outcome.Superseded
            || run.Resource.Live is not { } live
            || !QuotaWriter.HasWork(run, run.Plan(observed))
        )
            return result;

        // Only a current status has the ID of the cluster that the new spec reaches.
        var waitingFor =
            live.IsStatusCurrent && ExternalReasons.IsUsable(live)
                ? await quotas.WriteAsync(run, observed, cancellationToken)
                : "a connection to the cluster, to set spec.quotas";
        return waitingFor is null
            ? run.Complete(observed)
            : new StepResult.Requeue(ExternalReasons.QuotasNotSet, $"waiting for {waitingFor}");
    }
}
