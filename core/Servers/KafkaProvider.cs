namespace GitOpsKafka.Core.Servers;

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
