using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// A manifest that is in the repository but hidden by <c>.sourceignore</c>. Its resource is neither applied nor pruned.
/// A null kind, namespace or name is unknown, and matches every resource. Immutable.
/// </summary>
public sealed record IgnoredManifest(string File, string? Kind, string? Namespace, string? Name)
{
    /// <summary>The reason of the blocked deletion.</summary>
    public const string Code = "ManifestIgnored";

    /// <summary>Returns the reason for each resource that an ignored manifest describes or may describe.</summary>
    internal static Dictionary<ResourceKey, BlockReason> FindBlocks(Revision revision, List<ResourceKey> resources)
    {
        var blocks = new Dictionary<ResourceKey, BlockReason>();
        if (resources.Count == 0)
            return blocks;
        var byName = revision.Ignored.ToLookup(manifest => manifest.Name, StringComparer.Ordinal);
        foreach (var key in resources)
        {
            var candidates = byName[key.Name].Concat(byName[null]);
            if (candidates.FirstOrDefault(manifest => manifest.HasKindAndNamespaceOf(key)) is { } found)
                blocks[key] = new BlockReason(Code, found.Explain());
        }

        return blocks;
    }

    private bool HasKindAndNamespaceOf(ResourceKey key) =>
        (Kind is null || Kind == key.Kind) && (Namespace is null || Namespace == key.Namespace);

    private string Explain() =>
        Name is not null
            ? $"{File} still describes this resource, but .sourceignore hides it; "
                + "delete the file to delete the resource, or negate the pattern to manage it"
            : $".sourceignore hides {File}, which may describe this resource (its resource names could not be read); "
                + "delete it or move it out of the source's path to delete the resource, "
                + "or negate the pattern to manage it";
}
