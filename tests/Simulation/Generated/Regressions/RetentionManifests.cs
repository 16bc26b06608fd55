using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>A cluster and its topic <c>orders.v1</c> in one file.</summary>
internal static class RetentionManifests
{
    public const string File = "cluster.yaml";

    /// <param name="topicFields">The fields of the topic's spec, in YAML flow style.</param>
    /// <param name="defaultRetentionMs">The cluster's <c>log.retention.ms</c>, or null to omit it.</param>
    public static string With(string topicFields = "partitions: 1", string? defaultRetentionMs = null)
    {
        var config = ImmutableSortedDictionary<string, string>.Empty;
        if (defaultRetentionMs is not null)
            config = config.Add("log.retention.ms", defaultRetentionMs);
        return new ClusterManifest("orders", 0, 1, "4.2.1", config).ToYaml()
            + $$"""
                ---
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaTopic
                metadata: {name: orders.v1, namespace: streaming}
                spec: {clusterRef: {name: orders}, replicationFactor: 1, {{topicFields}} }

                """;
    }
}
