namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>Lets the resources in a cluster delay its next restart.</summary>
internal interface IRestartGate
{
    /// <returns>The wait; null if the next node may restart.</returns>
    Task<ClusterStepResult.Wait?> CheckAsync(ClusterRun run, CancellationToken cancellationToken);
}
