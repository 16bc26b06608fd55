namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Manifests of a cluster with one policy and of its topics. Parameters are entries of YAML maps.</summary>
internal static class PolicyManifests
{
    public const long Gi = 1L << 30;

    /// <param name="policy">Null for a cluster without policies.</param>
    public static string Cluster(string? policy, string spec = "") =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: orders, namespace: streaming}
            spec:
              version: 4.2.1
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              controllers: {replicas: 3, storage: {ephemeral: true} }
              brokers: {replicas: 3, storage: {ephemeral: true} }
              tenants: [{namespaces: [shop], topicPrefixes: [shop.]}, {namespaces: [web], topicPrefixes: [web.]}]
              {{(policy is null ? "" : $"policies: [{{name: standard, {policy}}}]")}}
              {{spec}}

            """;

    /// <param name="name">Starts with the namespace and a dot.</param>
    public static string Topic(string name, int partitions = 1, string spec = "", string annotations = "") =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: {{name.Split('.')[0]}}, annotations: { {{annotations}} } }
            spec: { clusterRef: {name: orders, namespace: streaming},
              replicationFactor: 3, partitions: {{partitions}}, {{spec}} }

            """;

    /// <summary>Returns a topic that reserves 6 GiB for each partition.</summary>
    public static string LimitedTopic(string name, int partitions = 1, string spec = "") =>
        Topic(name, partitions, $"config: {{retention.bytes: {Gi}}}, {spec}");

    public static string Exception(string rule, string until) =>
        $"exceptions: [{{rule: {rule}, owner: ada, reason: Migration, until: '{until}'}}]";

    public static ManifestFile Parse(string text, string file = "platform.yaml") =>
        ManifestParser.Parse(file, Encoding.UTF8.GetBytes(text), ManifestLimits.Default);

    public static DesiredResource Desired(string text) => Assert.Single(Parse(text).Resources);
}
