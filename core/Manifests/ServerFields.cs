namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Removes the fields that the API server and GitOpsKafka set, so that the output of <c>kubectl get -o yaml</c> and of
/// generators is a valid manifest.
/// </summary>
internal static class ServerFields
{
    private const string LastApplied = "kubectl.kubernetes.io/last-applied-configuration";

    public static ManifestNode.Map Remove(ManifestNode.Map root)
    {
        if (root.Find("status") is not null)
            root = root.Without(key => key == "status");
        if (root.Find("metadata")?.Value is not ManifestNode.Map metadata)
            return root;
        if (metadata.Find("uid") is not null || metadata.Find("resourceVersion") is not null)
            metadata = WithoutProvenance(WithoutProvenance(metadata, "labels"), "annotations");
        else if (!metadata.Entries.Any(entry => IsServerSet(entry.Key)))
            return root;
        return root.With("metadata", metadata.Without(IsServerSet));
    }

    /// <summary>
    /// Returns whether the metadata field is removed. An owner reference holds a UID from one Kubernetes cluster, so
    /// any other cluster would delete the resource as an orphan. <c>generateName</c> has no effect because the name is
    /// required.
    /// </summary>
    private static bool IsServerSet(string key) =>
        key
            is "uid"
                or "resourceVersion"
                or "generation"
                or "selfLink"
                or "creationTimestamp"
                or "deletionTimestamp"
                or "deletionGracePeriodSeconds"
                or "managedFields"
                or "ownerReferences"
                or "generateName";

    /// <summary>An exported resource records how it was last applied. That is not part of the desired state.</summary>
    private static ManifestNode.Map WithoutProvenance(ManifestNode.Map metadata, string field)
    {
        if (metadata.Find(field)?.Value is not ManifestNode.Map entries)
            return metadata;
        var kept = entries.Without(key =>
            key is LastApplied or MetadataKeys.Security || MetadataKeys.Provenance.Contains(key)
        );
        return kept.Entries.IsEmpty ? metadata.Without(key => key == field) : metadata.With(field, kept);
    }
}
