using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Cli.Import;

/// <summary>
/// Lists the spec fields that an import determines, so that their absence replaces an existing value. Every other field
/// is a decision of the manifest's author, and a field that is added to a kind is therefore kept by default. Pure.
/// </summary>
internal static class ImportedFields
{
    public static string[] Of(string kind) =>
        kind switch
        {
            ExternalKafkaCluster.KindName => ["connection", "deletionDelay", "mode", "quotas"],
            ExternalKafkaConnect.KindName or ExternalSchemaRegistry.KindName => ["connection", "deletionDelay", "mode"],
            KafkaTopic.KindName => ["clusterRef", "config", "partitions", "replicationFactor", "topicName"],
            KafkaUser.KindName => ["acls", "clusterRef", "principal", "quotas"],
            Schema.KindName =>
            [
                "compatibility",
                "references",
                "schema",
                "schemaFile",
                "schemaRegistryRef",
                "subject",
                "type",
            ],
            KafkaConnector.KindName =>
            [
                "class",
                "config",
                "connectRef",
                "connectorName",
                "preservedConfig",
                "state",
                "tasksMax",
            ],
            KafkaCluster.KindName =>
            [
                "authorization",
                "brokerPools",
                "brokers",
                "config",
                "controllers",
                "deletionDelay",
                "internalTls",
                "listeners",
                "metrics",
                "quotas",
                "rack",
                "tieredStorage",
                "version",
            ],
            KafkaConnect.KindName =>
            [
                "authentication",
                "bootstrapServers",
                "clusterRef",
                "config",
                "configStorageTopic",
                "groupId",
                "jvm",
                "logging",
                "metrics",
                "offsetStorageTopic",
                "replicas",
                "resources",
                "secrets",
                "statusStorageTopic",
                "template",
                "trustedCertificates",
                "userRef",
                "version",
            ],
            KafkaMirror.KindName =>
            [
                "config",
                "connectRef",
                "groups",
                "naming",
                "replicationFactor",
                "sourceAlias",
                "sourceRef",
                "sourceUserRef",
                "state",
                "tasksMax",
                "topics",
            ],
            RestProxy.KindName =>
            [
                "clusterRef",
                "consumer",
                "port",
                "producer",
                "replicas",
                "resources",
                "sessionAffinity",
                "template",
                "tls",
                "userRef",
            ],
            _ => [],
        };
}
