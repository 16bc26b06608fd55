namespace GitOpsKafka.Platform.Kinds.ExternalClusters;

/// <summary>The service that runs an external cluster.</summary>
public enum KafkaProvider
{
    Generic,
    AmazonMSK,
    AmazonMSKServerless,
    ConfluentCloud,
    Aiven,
    Redpanda,
}
