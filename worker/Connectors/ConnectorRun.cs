namespace GitOpsKafka.Worker.Connectors;

/// <summary>The state of one attempt to apply a KafkaConnector. Not thread-safe; held only in memory.</summary>
internal sealed class ConnectorRun(RunContext context, DesiredResource desired) : ChangeRun(context, desired)
{
    /// <summary>When Connect first rejected the connector outside a rollout; null if it has not.</summary>
    public long? RejectedAt { get; set; }
}
