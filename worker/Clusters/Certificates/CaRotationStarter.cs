using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>Updates the records of a cluster's CA rotations, and marks those that may start as running. Thread-safe.</summary>
internal sealed class CaRotationStarter(OperationRecorder records, CertificateWarnings warnings, TimeProvider time)
{
    /// <returns>The records that it has marked, from which the <see cref="CertificateReconciler"/> rotates.</returns>
    public async Task<List<KubeObject>> StartAsync(
        CertificateReconcileResult result,
        CancellationToken cancellationToken
    )
    {
        var (type, cluster) = (CaRotationOperation.Instance, result.Cluster);
        var view = new CaRotationView(result.Desired, result.State, time.GetUtcNow());
        var observed = records.Cached.WithView(ResourceKinds.ResourceOf(cluster.Key), view);
        var unfinished = await records.UpdateAsync(type, cluster, observed, cancellationToken);
        var started = new List<KubeObject>();
        try
        {
            foreach (var record in unfinished)
            {
                if (CaRotationOperation.PlanStart(record, unfinished, view) is not { } state)
                    continue;
                var operation = records.Track(record);
                await operation.MarkRunningAsync(state, cancellationToken);
                started.Add(operation.Record.Live!);
            }
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // The next reconciliation decides from what the other writer has stored.
        }

        var unrecorded =
            from request in type.FindRequests(cluster, observed)
            where request is { Id.Length: > 0, KnownResult: null }
            where request.FindRecord(observed) is null && !unfinished.Exists(request.Identifies)
            select request;
        foreach (var request in unrecorded)
            await warnings.WarnOnceAsync(
                cluster,
                CertificateWarnings.Problem,
                $"the rotation {request.Id} waits for a valid {request.RecordKey()}; restore or delete that record if "
                    + "it has no status, and otherwise check the roles and the quota for its kind",
                cancellationToken
            );
        return started;
    }
}
