namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>
/// Decides whether a live object belongs to something other than the resource that is about to write it. Owners are
/// compared by name instead of by UID, so that a recreated resource keeps its objects. Pure. See decision 0078.
/// </summary>
public static class ForeignObjects
{
    /// <summary>The reason of a write that was not sent because its object is foreign.</summary>
    public const string NameTaken = nameof(NameTaken);

    private const string ManagedBy = "app.kubernetes.io/managed-by";

    /// <param name="desired">
    /// The write; null for a deletion. If it has neither an owner nor a cluster label, any generated object matches.
    /// </param>
    public static bool IsForeign(KubeObject live, KubeObject? desired = null)
    {
        var owners = OwnerReference.AllOf(live).ToList();
        var claimants = OwnerReference.AllOf(desired).Where(owner => owner.IsResource).ToList();
        var label = desired?.Label(MetadataKeys.Cluster);
        var hasLabel = live.Label(MetadataKeys.Cluster) is { } value && (label is null || value == label);
        if (owners.Exists(owner => owner.IsResource))
        {
            var isOwner =
                claimants.Count == 0
                    ? label is null || hasLabel
                    : claimants.Exists(claimant => owners.Exists(owner => Matches(owner, claimant)));
            return !isOwner;
        }

        // Tools that copy an object also copy its labels, so another owner takes precedence over them.
        if (owners.Exists(owner => !IsExpectedOwner(owner, live)))
            return true;
        // The patch that detaches a pod names the new owner, and has no labels.
        if (hasLabel && (label is not null || claimants.Count == 0 || live.Key.Type == ResourceType.Pods))
            return false;
        return desired is null ? RetainedSecrets.FormerOwnerOf(live) is null : !IsRestored(live, desired, claimants);
    }

    /// <summary>Returns the message for a foreign object, with the remedy.</summary>
    public static string Describe(KubeObject live, KubeObject? desired)
    {
        var claimant = OwnerReference.AllOf(desired).LastOrDefault(owner => owner.IsResource);
        var resource = claimant is null ? "this resource" : $"{claimant.Kind} {claimant.Name}";
        var problem = $"{live.Key} already exists and does not belong to {resource}";
        var remedy = "rename the resource";
        // A PVC may have the only copy of its data.
        if (live.Key.Type != ResourceType.PersistentVolumeClaims)
            remedy += ", or delete the object if it is no longer needed";
        if (OwnerReference.AllOf(live).FirstOrDefault(owner => owner.Uid != claimant?.Uid) is { } other)
            return $"{problem}, but to {other}; {remedy}";

        var labels = LabelsOf(desired).Where(IsOwnLabel).Select(name => $"{name}={desired!.Label(name)}").ToList();
        if (labels.Count > 0)
            remedy = $"if you created it for this resource, label it {string.Join(' ', labels)}; otherwise {remedy}";
        return $"{problem}; {remedy}";
    }

    /// <summary>An owner that is not a controller only limits the object's lifetime, and may change.</summary>
    private static bool Matches(OwnerReference owner, OwnerReference claimant) =>
        owner.IsResource
        && owner.Kind == claimant.Kind
        && (owner.Name == claimant.Name || (!owner.IsController && !claimant.IsController));

    /// <summary>
    /// Kubernetes sets the owner of a pod, and that of a PVC under a retention policy. The CAs of a deleted cluster
    /// belong to its retained PVCs.
    /// </summary>
    private static bool IsExpectedOwner(OwnerReference owner, KubeObject live)
    {
        if (live.Key.Type == ResourceType.Pods)
            return !owner.IsController || owner.IsOfType(ResourceType.StatefulSets);
        if (live.Key.Type == ResourceType.Secrets)
            return owner.IsOfType(ResourceType.PersistentVolumeClaims);
        return live.Key.Type == ResourceType.PersistentVolumeClaims
            && (owner.IsOfType(ResourceType.StatefulSets) || owner.IsOfType(ResourceType.Pods));
    }

    /// <summary>A restore from a backup, or a deletion with <c>--cascade=orphan</c>, removes the owner.</summary>
    private static bool IsRestored(KubeObject live, KubeObject desired, List<OwnerReference> claimants)
    {
        if (live.Label(MetadataKeys.Cluster) is not null)
            return false;
        if (desired.Label(MetadataKeys.Cluster) is not null)
            return claimants.Exists(claimant =>
                ResourceKinds.Find(claimant.Kind)?.Recognizes(claimant.Name, live) == true
            );

        var labels = LabelsOf(desired).Where(name => IsOwnLabel(name) || name == ManagedBy).ToList();
        if (labels.Count > 0)
            return labels.TrueForAll(name => live.Label(name) == desired.Label(name));

        // A ledger has no labels, but its keys name its format.
        var keys = KeysOf(live, "data").ToHashSet(StringComparer.Ordinal);
        return claimants.Count > 0
            && live.Key.Type == ResourceType.ConfigMaps
            && keys.Count > 0
            && keys.SetEquals(KeysOf(desired, "data"));
    }

    private static bool IsOwnLabel(string name) => name.StartsWith(MetadataKeys.Prefix, StringComparison.Ordinal);

    private static IEnumerable<string> LabelsOf(KubeObject? item) => KeysOf(item, "metadata", "labels");

    private static IEnumerable<string> KeysOf(KubeObject? item, params ReadOnlySpan<string> path) =>
        item?.At(path)?.EnumerateObject().Select(entry => entry.Name) ?? [];
}
