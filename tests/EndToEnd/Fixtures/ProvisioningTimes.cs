namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The time that it took to provision six Kafka nodes.</summary>
/// <param name="Baseline">
/// The time for plain StatefulSets, from <c>kubectl apply</c> until the last pod was ready.
/// </param>
/// <param name="PodsReady">The time from the push until the last pod was ready.</param>
/// <param name="ClusterReady">The time from the push until the KafkaCluster reported Ready.</param>
public sealed record ProvisioningTimes(TimeSpan Baseline, TimeSpan PodsReady, TimeSpan ClusterReady);
