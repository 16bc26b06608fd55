namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The manifests of the <c>vault</c> cluster, which is backed up, lost and rebuilt.</summary>
/// <param name="endpoint">The URL of the S3 server.</param>
internal sealed class VaultManifests(string endpoint, string bucket)
{
    public const string Namespace = "vault";

    public const string TopicName = "deposits.v1";

    /// <summary>The prefix of the backup that the first cluster writes.</summary>
    public const string Prefix = "kafka/vault";

    public const string Topic = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: {{TopicName}}, namespace: vault}
        spec:
          clusterRef: {name: vault}
          partitions: 1
          replicationFactor: 1
          config: {retention.ms: 86400000}

        """;

    /// <summary>The restore of the guide "Undo a topic deletion".</summary>
    public const string Undo = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaRestore
        metadata: {name: undo, namespace: vault}
        spec:
          clusterRef: {name: vault}
          backupRef: {name: vault}
          topics: {include: [{{TopicName}}]}
          activeGroups: RemoveMembers
          {{Image}}

        """;

    /// <summary>The worker of the tests has no pod, from which it could take the image.</summary>
    private const string Image = $"image: {ProductImage.Repository}:{ProductImage.Tag}";

    private const string SavedCas =
        "gitopskafka.io/cluster-ca-secret: saved-cluster-ca, gitopskafka.io/clients-ca-secret: saved-clients-ca";

    private const string SavedPassword = ", password: {secretKeyRef: {name: saved-passwords, key: teller}}";

    /// <summary>Returns one node with authorization, a user and three topics. Its ports survive a rebuild.</summary>
    /// <param name="isRebuilt">Whether to apply the changes of the disaster recovery runbook.</param>
    public static string Platform(bool isRebuilt) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata:
              name: vault
              namespace: vault
              annotations: { {{(isRebuilt ? SavedCas : "")}} }
            spec:
              version: 4.3.1
              brokers:
                replicas: 1
                storage: {volumes: [{id: 0, size: 1Gi}], reclaimPolicy: Delete}
                resources: {requests: {cpu: 50m, memory: 384Mi} }
                jvm: {heap: 256Mi}
                template: {{VaultRemoteStorage.Template}}
              internalTls: true
              authorization: {type: simple}
              listeners:
                - name: clients
                  port: 9094
                  type: nodeport
                  tls: true
                  authentication: {type: scram-sha-512}
                  external: {nodePort: 30010, brokerNodePort: 30011}
              config:
                auto.create.topics.enable: false
                offsets.topic.replication.factor: 1
                offsets.topic.num.partitions: 1
                group.initial.rebalance.delay.ms: 0
                group.share.heartbeat.interval.ms: 500
                group.share.min.heartbeat.interval.ms: 500
                share.coordinator.state.topic.replication.factor: 1
                share.coordinator.state.topic.min.isr: 1
                share.coordinator.state.topic.num.partitions: 1
                transaction.state.log.replication.factor: 1
                transaction.state.log.min.isr: 1
                transaction.state.log.num.partitions: 1
                log.cleaner.backoff.ms: 500
                log.cleaner.dedupe.buffer.size: 4194304
                {{string.Join("\n    ", VaultRemoteStorage.BrokerConfig.Select(item => $"{item.Key}: {item.Value}"))}}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: teller, namespace: vault}
            spec:
              clusterRef: {name: vault}
              authentication: {type: scram-sha-512{{(isRebuilt ? SavedPassword : "")}} }
              acls:
                - {resource: {type: topic, name: {{TopicName}} }, operations: [Read, Write]}
                - {resource: {type: topic, name: vault., patternType: prefixed}, operations: [Read, Write]}
                - {resource: {type: group, name: teller-, patternType: prefixed}, operations: [All]}
                - {resource: {type: transactionalId, name: teller-transfers}, operations: [Write]}
            {{HistoryTopic(VaultHistory.Tiered, "remote.storage.enable: true, local.retention.ms: 3600000")}}
            {{HistoryTopic(VaultHistory.Compacted, "cleanup.policy: compact")}}
            {{HistoryTopic(VaultHistory.Transactional, "cleanup.policy: delete")}}

            """;

    /// <param name="isRebuilt">Whether this is the backup of the second cluster, which needs its own prefix.</param>
    public string Backup(bool isRebuilt) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaBackup
            metadata: {name: vault, namespace: vault}
            spec:
              clusterRef: {name: vault}
              interval: 5s
              {{Image}}
            {{Source(isRebuilt ? $"{Prefix}-2" : Prefix)}}
            """;

    /// <summary>Returns the restore of the disaster recovery runbook, with the time rounded up.</summary>
    public string Recovery(DateTimeOffset incident) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaRestore
            metadata: {name: recovery, namespace: vault}
            spec:
              clusterRef: {name: vault}
              point: {time: "{{incident.UtcDateTime.AddSeconds(1):s}}Z"}
              activeGroups: RemoveMembers
              {{Image}}
            {{Source(Prefix)}}
            """;

    private static string HistoryTopic(string name, string config) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: vault}
            spec:
              clusterRef: {name: vault}
              partitions: 1
              replicationFactor: 1
              config: {retention.ms: 2592000000, {{config}} }
            """;

    private string Source(string prefix) =>
        $$"""
              storage:
                s3:
                  endpoint: {{endpoint}}
                  allowCleartext: true
                  bucket: {{bucket}}
                  prefix: {{prefix}}
                  credentials:
                    accessKeyId: {secretKeyRef: {name: backup-bucket, key: access-key-id} }
                    secretAccessKey: {secretKeyRef: {name: backup-bucket, key: secret-access-key} }
              encryption:
                key: {secretKeyRef: {name: backup-key, key: key} }

            """;
}
