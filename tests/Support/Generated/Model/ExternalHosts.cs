namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>
/// The addresses by which generated manifests refer to servers that GitOpsKafka does not run. A platform on real
/// servers replaces them with loopback addresses.
/// </summary>
internal static class ExternalHosts
{
    public const string Kafka = "kafka.test";
    public const string OtherKafka = "other-kafka.test";
    public const string Connect = "connect.test";
    public const string Registry = "registry.test";

    /// <summary>The number of brokers of each Kafka cluster.</summary>
    public const int Brokers = 3;

    public const string KafkaClusterId = "kafka-test-cluster-idA";
    public const string OtherKafkaClusterId = "other-test-cluster-idA";
}
