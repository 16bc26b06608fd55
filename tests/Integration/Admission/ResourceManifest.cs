using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Integration.Cel;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>Converts resources to the manifests that are sent to an API server. Pure.</summary>
internal static class ResourceManifest
{
    /// <summary>Returns the manifest of a resource.</summary>
    /// <param name="useWebhook">
    /// False to add the label that bypasses the webhook when the object is created or deleted.
    /// </param>
    public static KubeObject Of(Resource resource, bool useWebhook = true)
    {
        var json = JsonSerializer.SerializeToNode(
            new
            {
                resource.ApiVersion,
                resource.Kind,
                Metadata = new
                {
                    resource.Metadata.Name,
                    resource.Metadata.Namespace,
                    resource.Metadata.Labels,
                    resource.Metadata.Annotations,
                },
                Spec = CelServer.SpecOf(resource),
                Status = StatusOf(resource),
            },
            ResourceJson.Options
        )!;
        if (!useWebhook)
            json["metadata"]!["labels"]![WebhookAddress.BypassLabel] = "true";
        return KubeObject.Of(ResourceKinds.Get(resource.Kind).Type, json);
    }

    public static object? StatusOf(Resource resource) =>
        resource switch
        {
            KafkaTopic topic => topic.Status,
            KafkaUser user => user.Status,
            KafkaConnect connect => connect.Status,
            KafkaConnector connector => connector.Status,
            SchemaRegistry registry => registry.Status,
            Schema schema => schema.Status,
            RestProxy proxy => proxy.Status,
            KafkaBackup backup => backup.Status,
            KafkaRestore restore => restore.Status,
            ExternalKafkaCluster external => external.Status,
            ExternalSchemaRegistry external => external.Status,
            ExternalKafkaConnect external => external.Status,
            KafkaMirror mirror => mirror.Status,
            KafkaGroup group => group.Status,
            GitSource source => source.Status,
            _ => ((KafkaCluster)resource).Status,
        };
}
