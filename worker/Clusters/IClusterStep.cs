namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// One step in the reconciliation of a KafkaCluster. <see cref="ClusterSteps"/> defines their order. Each step decides
/// only from the observed state, performs one small action and returns, so the work can be killed and restarted at any
/// point. Thread-safe.
/// </summary>
internal interface IClusterStep
{
    Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken);
}
