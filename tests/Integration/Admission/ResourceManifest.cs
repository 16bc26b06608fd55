using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Kinds.Groups;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.RestProxies;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Integration.Cel;
using GitOpsKafka.Tests.Integration.Fixtures;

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
