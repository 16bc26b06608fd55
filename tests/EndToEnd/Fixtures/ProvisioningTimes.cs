namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The time that it took to provision six Kafka nodes.</summary>
/// <param name="PodsReady">The time from the push until the last pod was ready.</param>
/// <param name="ClusterReady">The time from the push until the KafkaCluster reported Ready.</param>
public sealed record ProvisioningTimes(TimeSpan PodsReady, TimeSpan ClusterReady);
