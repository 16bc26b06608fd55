using System.Diagnostics;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>A reference from a resource to another managed resource in the same namespace. Immutable.</summary>
/// <param name="Field">The field of <c>spec</c> that holds the reference.</param>
internal sealed record ResourceReference(string Field, string Kind, string Name)
{
    public FieldPath Path => FieldPath.Spec.Field(Field).Field("name");

    /// <summary>Returns the references of a resource, omitting fields that are not set.</summary>
    public static IEnumerable<ResourceReference> Of(Resource resource) =>
        resource switch
        {
            KafkaTopic topic => ToCluster(topic.Spec.ClusterRef),
            KafkaUser user => ToCluster(user.Spec.ClusterRef),
            KafkaConnect connect =>
            [
                .. ToCluster(connect.Spec.ClusterRef),
                .. ToUser(connect.Spec),
                .. ToRegistry(connect.Spec.SchemaRegistryRef),
            ],
            KafkaConnector connector => ToNamed("connectRef", KafkaConnect.KindName, connector.Spec.ConnectRef?.Name),
            SchemaRegistry registry => [.. ToCluster(registry.Spec.ClusterRef), .. ToUser(registry.Spec)],
            Schema schema => ToRegistry(schema.Spec.SchemaRegistryRef),
            RestProxy proxy =>
            [
                .. ToCluster(proxy.Spec.ClusterRef),
                .. ToUser(proxy.Spec),
                .. ToRegistry(proxy.Spec.SchemaRegistryRef),
            ],
            _ => [],
        };

    /// <summary>Returns the related resources that reference a resource and are not being deleted.</summary>
    public static IEnumerable<Resource> FindDependents(Resource resource, IRelatedResources related)
    {
        var (@namespace, kind) = (resource.Metadata.Namespace, resource.GetType().Name);
        Resource[] candidates =
        [
            .. related.OfKind<KafkaTopic>(@namespace),
            .. related.OfKind<KafkaUser>(@namespace),
            .. related.OfKind<KafkaConnect>(@namespace),
            .. related.OfKind<KafkaConnector>(@namespace),
            .. related.OfKind<SchemaRegistry>(@namespace),
            .. related.OfKind<Schema>(@namespace),
            .. related.OfKind<RestProxy>(@namespace),
        ];
        return candidates.Where(other =>
            other.Metadata.DeletionTimestamp is null
            && Of(other).Any(reference => reference.Kind == kind && reference.Name == resource.Metadata.Name)
        );
    }

    /// <summary>Returns whether the referenced resource is among the related resources.</summary>
    public bool Exists(Resource resource, IRelatedResources related) =>
        Kind switch
        {
            KafkaCluster.KindName => related.FindSiblingCluster(resource, Name) is not null,
            KafkaUser.KindName => related.FindSibling<KafkaUser>(resource, Name) is not null,
            KafkaConnect.KindName => related.FindSibling<KafkaConnect>(resource, Name) is not null,
            SchemaRegistry.KindName => related.FindSibling<SchemaRegistry>(resource, Name) is not null,
            _ => throw new UnreachableException(),
        };

    /// <summary>
    /// Returns whether another repository plausibly defines the referenced resource. A team's repository has its
    /// topics, but often not the platform that hosts them. A repository that has clusters in the namespace, or other
    /// resources of the referenced kind, is expected to have this resource too.
    /// </summary>
    public bool MayBeInAnotherSource(string @namespace, IRelatedResources related) =>
        !related.OfKind<KafkaCluster>(@namespace).Any()
        && Kind switch
        {
            KafkaCluster.KindName => true,
            KafkaUser.KindName => !related.OfKind<KafkaUser>(@namespace).Any(),
            KafkaConnect.KindName => !related.OfKind<KafkaConnect>(@namespace).Any(),
            SchemaRegistry.KindName => !related.OfKind<SchemaRegistry>(@namespace).Any(),
            _ => throw new UnreachableException(),
        };

    private static IEnumerable<ResourceReference> ToCluster(ClusterRef? reference) =>
        ToNamed("clusterRef", KafkaCluster.KindName, reference?.Name);

    private static IEnumerable<ResourceReference> ToUser(StatelessPods pods) =>
        ToNamed("userRef", KafkaUser.KindName, pods.UserRef?.Name);

    private static IEnumerable<ResourceReference> ToRegistry(ObjectRef? reference) =>
        ToNamed("schemaRegistryRef", SchemaRegistry.KindName, reference?.Name);

    private static IEnumerable<ResourceReference> ToNamed(string field, string kind, string? name) =>
        name is null ? [] : [new ResourceReference(field, kind, name)];
}
