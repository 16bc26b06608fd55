using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Worker.Migrations.Clusters;

/// <summary>
/// Recognizes a Secret of another tool that a release before 0.2.0 has adopted. This release treats it like a generated
/// one, so it would overwrite or delete the keys of that tool. Pure.
/// </summary>
internal static class SharedSecrets
{
    public static UnfinishedOperation? Find(KubeObject secret)
    {
        var index = ManagedFields.Of(secret).ToList().FindIndex(IsOtherCreator);
        if (index < 0 || !IsAdopted(secret))
            return null;

        var (@namespace, name) = (secret.Key.Namespace, secret.Key.Name);
        var patch =
            $$"""[{"op":"test","path":"/metadata/resourceVersion","value":"{{secret.ResourceVersion}}"},"""
            + $$"""{"op":"remove","path":"/metadata/managedFields/{{index}}"}]""";
        return new UnfinishedOperation(
            ResourceKey.Of(secret.Key.Type.Kind, @namespace, name),
            "another tool has keys in this Secret, which the new release could overwrite or delete",
            "copy the keys that the tool needs to another Secret, and stop it from using this one; then hand this one "
                + $"over with: kubectl -n {@namespace} patch secret {name} --type=json -p '{patch}'"
        );
    }

    private static bool IsAdopted(KubeObject secret)
    {
        if (secret.Label(MetadataKeys.Cluster) is not { } cluster || ForeignObjects.IsForeign(secret))
            return false;
        // Those releases annotated each key Secret that they wrote. A newer one may have no annotation.
        var annotations = secret.At("metadata", "annotations")?.EnumerateObject().ToList() ?? [];
        var hasCertificates = secret.Key.Name.Split('-') switch
        {
            [.., "ca" or "certs"] => true,
            [.., "ca", "key"] => annotations.Exists(item =>
                item.Name.StartsWith(MetadataKeys.Prefix, StringComparison.Ordinal)
            ),
            _ => false,
        };
        return OwnerReference
                .AllOf(secret)
                .Any(owner => !owner.IsResource && !owner.IsOfType(ResourceType.PersistentVolumeClaims))
            || (hasCertificates && !SecretOwnership.HasOnlyGeneratedCa(cluster, secret));
    }

    /// <summary>
    /// A manager that only edited a value does not own the type. One that restored a generated Secret owns its
    /// annotations. The labels are no evidence, because stored managed fields can attribute all of them to the creator.
    /// </summary>
    private static bool IsOtherCreator(JsonElement entry)
    {
        var fields = ManagedFields.OwnedFields(entry);
        var annotations = fields.At("f:metadata", "f:annotations")?.EnumerateObject().ToList() ?? [];
        return !ManagedFields.HasManager(entry, MetadataKeys.FieldManager)
            && (fields.At("f:type") is not null || entry.Text("operation") == "Apply")
            && !annotations.Exists(item => item.Name.StartsWith($"f:{MetadataKeys.Prefix}", StringComparison.Ordinal))
            && fields.At("f:data") is { } data
            && !ManagedFields.IsLeaf(data);
    }
}
