using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>Recognizes the file that makes a folder a kustomization or a chart.</summary>
internal static class RenderMarker
{
    public const string Chart = "Chart.yaml";

    /// <summary>
    /// Kustomize accepts this name too. It does not start a render while there are plain manifests to read: earlier
    /// releases applied those, and rendering could drop or rename them, which would prune live resources.
    /// </summary>
    public const string BareKustomization = "Kustomization";

    private const int MaxBytes = 4 << 20;

    public static IReadOnlyList<string> Kustomizations { get; } =
    ["kustomization.yaml", "kustomization.yml", BareKustomization];

    /// <summary>Returns whether a file of that name stands for a rendered folder.</summary>
    public static bool IsMarkerName(string name) =>
        name == Chart || Kustomizations.Contains(name, StringComparer.Ordinal);

    /// <summary>Returns the marker among the entries of a folder, or null. A kustomization takes precedence.</summary>
    public static RepositoryEntry? Find(IReadOnlyList<RepositoryEntry> children) =>
        children
            .Where(entry => entry.Name is Chart or "kustomization.yaml" or "kustomization.yml")
            .Where(entry => entry.Kind is EntryKind.File or EntryKind.Link && !IsPlainManifest(entry, children))
            .OrderBy(entry => entry.Name == Chart)
            .FirstOrDefault();

    /// <summary>Parses a configuration file. A file over the size limit has an error and no documents.</summary>
    public static YamlTree Parse(RepositoryEntry file) =>
        file.Size > MaxBytes
            ? YamlTree.TooLarge(file.DisplayPath, MaxBytes)
            : YamlTree.Read(file.DisplayPath, file.Read());

    /// <summary>Returns the first document of a marker; null if it cannot be read or is not an object.</summary>
    public static ManifestNode.Map? Content(RepositoryEntry marker) =>
        PathLookup.Of(marker).Entry is { Kind: EntryKind.File } file
            ? Parse(file).Documents.FirstOrDefault() as ManifestNode.Map
            : null;

    /// <summary>
    /// Returns whether the file only shares the name: a Flux Kustomization, a GitOpsKafka resource, or an empty
    /// placeholder next to manifests.
    /// </summary>
    private static bool IsPlainManifest(RepositoryEntry marker, IReadOnlyList<RepositoryEntry> siblings)
    {
        if (marker.Kind != EntryKind.File)
            return false;
        var tree = Parse(marker);
        if (tree is { Errors: [], Documents: [] })
            return marker.Name != Chart && siblings.Any(entry => entry != marker && ManifestTree.IsYaml(entry.Name));
        var group = tree.Documents.FirstOrDefault().Text("apiVersion")?.Split('/')[0];
        return group is "gitopskafka.io" or "kustomize.toolkit.fluxcd.io";
    }
}
