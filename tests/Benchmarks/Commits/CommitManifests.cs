namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>The manifests that the commit benchmark applies, through Git and through kubectl.</summary>
internal static class CommitManifests
{
    public const long OneDayMs = 86_400_000;
    public const long OneWeekMs = 7 * OneDayMs;
    public const int ProducerByteRate = 1_048_576;

    public static string Cluster =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: orders, namespace: {{Workload.Namespace}}}
            spec:
              version: 4.2.1
              allowDataLoss: true
              controllers: {replicas: 3, storage: {ephemeral: true} }
              brokers: {replicas: 3, storage: {ephemeral: true} }
              internalTls: true
              authorization: {type: simple}
              listeners:
                - name: clients
                  port: 9093
                  tls: true
                  authentication: {type: scram-sha-512}

            """;

    public static string Topic(string name, string @namespace, long retentionMs) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: {{@namespace}}}
            spec:
              clusterRef: {name: orders}
              partitions: 1
              replicationFactor: 1
              config:
                retention.ms: {{retentionMs}}

            """;

    /// <summary>Returns a user with a SCRAM password, five ACLs and a quota.</summary>
    public static string User(string name, string @namespace) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: {{name}}, namespace: {{@namespace}}}
            spec:
              clusterRef: {name: orders}
              authentication: {type: scram-sha-512}
              acls:
                - {resource: {type: topic, name: {{name}}}, operations: [Read, Write, Describe]}
                - {resource: {type: group, name: {{name}}}, operations: [Read, Describe]}
              quotas:
                producerByteRate: {{ProducerByteRate}}

            """;

    /// <summary>Returns the Secret that holds the password of a user of the floor.</summary>
    public static string Secret(string name, string @namespace, string password) =>
        $$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: {{name}}, namespace: {{@namespace}}}
            stringData: {password: {{password}}}

            """;

    public static string Status(string kind, string name, string @namespace, int generation) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{kind}}
            metadata: {name: {{name}}, namespace: {{@namespace}}}
            status:
              observedGeneration: {{generation}}
              conditions:
                - type: Ready
                  status: "True"
                  reason: Applied
                  message: Applied
                  observedGeneration: {{generation}}
                  lastTransitionTime: "2026-01-01T00:00:00Z"

            """;
}
