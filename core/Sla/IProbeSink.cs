namespace GitOpsKafka.Core.Sla;

/// <summary>Receives what the canary measures. Implementations are thread-safe and never block.</summary>
public interface IProbeSink
{
    /// <summary>Records one probe, exactly once and as soon as it succeeds or times out.</summary>
    void Record(ResourceKey cluster, ProbeResult result);

    /// <summary>
    /// Records that Kafka lost records that it had acknowledged. Their probes are recorded separately.
    /// </summary>
    void RecordLoss(ResourceKey cluster, DateTimeOffset detectedAt, int records);
}
