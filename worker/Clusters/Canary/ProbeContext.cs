namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>What the probes of one cluster share. Thread-safe.</summary>
/// <param name="Timeout">The time in which a record must be acknowledged and consumed, including retries.</param>
internal sealed record ProbeContext(
    ICanaryClient Client,
    CanaryMetadataCache Metadata,
    CanaryReporter Reporter,
    TimeSpan Timeout,
    TimeProvider Time
);
