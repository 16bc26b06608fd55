using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Benchmarks;

/// <summary>The manifests of a typical platform with one cluster and many topics.</summary>
internal static class Workload
{
    public const string Namespace = "streaming";

    public static Commit Commit { get; } =
        new(
            ResourceKey.Of("GitSource", "gitopskafka", "platform"),
            "https://git.example.com/platform.git",
            "main",
            new string('a', 40),
            "Ada <ada@example.com>",
            "Ada <ada@example.com>",
            "Describe the platform",
            DateTimeOffset.UnixEpoch,
            1
        );

    /// <summary>Returns the file contents by path: one file for the cluster and one for each topic.</summary>
    public static Dictionary<string, string?> Files(int topics)
    {
        var files = Enumerable
            .Range(0, topics)
            .ToDictionary(
                number => $"topics/orders-{number:0000}.yaml",
                number => (string?)Topic($"orders-{number:0000}", 3)
            );
        files["clusters/orders.yaml"] = Cluster();
        return files;
    }

    public static string Topic(string name, int replicationFactor, string @namespace = Namespace) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata:
              name: {{name}}
              namespace: {{@namespace}}
            spec:
              clusterRef: {name: orders}
              partitions: 3
              replicationFactor: {{replicationFactor}}
              config:
                cleanup.policy: delete
                retention.ms: 604800000

            """;

    public static string Cluster(string name = "orders") => Nodes(name) + OpenCluster.Lines;

    private static string Nodes(string name) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata:
              name: {{name}}
              namespace: {{Namespace}}
            spec:
              version: 4.2.1
              controllers: {replicas: 3, storage: {ephemeral: true} }
              brokers: {replicas: 3, storage: {ephemeral: true} }
              config:
                default.replication.factor: 3
                min.insync.replicas: 2

            """;

    /// <summary>Returns the cluster of the users, which has SCRAM authentication and ACLs.</summary>
    public static string UserCluster() =>
        Nodes("accounts")
        + """
              internalTls: true
              authorization: {type: simple}
              listeners:
                - {name: clients, port: 9093, tls: true, authentication: {type: scram-sha-512}}

            """;

    public static string User(string name) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata:
              name: {{name}}
              namespace: {{Namespace}}
            spec:
              clusterRef: {name: accounts}
              authentication: {type: scram-sha-512}
              acls:
                - {resource: {type: topic, name: orders-, patternType: prefixed}, operations: [Read, Describe]}

            """;

    public static DesiredResource ParseResource(string file, string text) =>
        ManifestParser.Parse(file, Encoding.UTF8.GetBytes(text), ManifestLimits.Default)
            is { Resources: [var resource] }
            ? resource
            : throw new InvalidOperationException($"{file} must contain exactly one resource.");

    /// <summary>Returns the topics as Kafka reports them after the revision is applied.</summary>
    public static ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> ExpectedTopics(
        Revision revision
    ) =>
        revision
            .Resources.Values.Select(resource => resource.Value)
            .OfType<KafkaTopic>()
            .GroupBy(topic => topic.ClusterKey)
            .ToImmutableDictionary(
                group => group.Key,
                group =>
                    group.ToImmutableSortedDictionary(topic => topic.TopicName, ToTopicView, StringComparer.Ordinal)
            );

    private static TopicView ToTopicView(KafkaTopic topic)
    {
        ImmutableArray<int> replicas = [.. Enumerable.Range(0, topic.Spec.ReplicationFactor ?? 1)];
        return new TopicView(
            topic.TopicName,
            [
                .. Enumerable
                    .Range(0, topic.Spec.Partitions ?? 1)
                    .Select(id => new PartitionView(id, 0, replicas, replicas)),
            ],
            topic.Spec.Config.ToImmutableSortedDictionary(
                setting => setting.Key,
                setting => setting.Value.Text,
                StringComparer.Ordinal
            )
        );
    }
}
