using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Import.Writing;

/// <summary>
/// Assigns each manifest a path such as <c>topics/orders.yaml</c> that is valid on Linux, macOS and Windows. The path
/// starts with the namespace if the manifests have several. Pure.
/// </summary>
internal static partial class FileNames
{
    /// <summary>Keeps a whole path below the 260 characters that Git for Windows supports by default.</summary>
    private const int MaxLength = 100;

    /// <param name="manifests">The manifests in a deterministic order.</param>
    /// <returns>A different path for each manifest, in the same order.</returns>
    public static List<string> Assign(IReadOnlyList<ImportedManifest> manifests)
    {
        var hasSeveralNamespaces = manifests.Any(manifest => manifest.Namespace != manifests[0].Namespace);
        var folders = manifests.Select(manifest => manifest.Kind).Distinct().ToDictionary(kind => kind, FolderOf);
        var taken = new HashSet<string>(StringComparer.Ordinal);
        var occupied = manifests
            .Select(manifest => manifest.ExistingPath)
            .OfType<string>()
            .ToHashSet(StringComparer.Ordinal);
        var paths = new List<string>(manifests.Count);
        foreach (var manifest in manifests)
        {
            var folder = (hasSeveralNamespaces ? $"{Portable(manifest.Namespace)}/" : "") + folders[manifest.Kind];
            var name = Portable(manifest.Name);
            while (
                !taken.Add($"{folder}/{name}")
                || (manifest.ExistingPath is null && occupied.Contains($"{folder}/{name}.yaml"))
            )
                name = ResourceNames.Hashed($"{name}/{manifest.Kind}");
            paths.Add($"{folder}/{name}.yaml");
        }

        return paths;
    }

    /// <summary>Shortens the plural of the kind, such as <c>externalkafkaclusters</c> to <c>clusters</c>.</summary>
    private static string FolderOf(string kind) => KindPrefix().Replace(ResourceKinds.Get(kind).Type.Plural, "");

    private static string Portable(string name) =>
        name.Length <= MaxLength && ResourceNames.IsValid(name) && !Reserved().IsMatch(name)
            ? name
            : ResourceNames.Hashed(name);

    [GeneratedRegex("^(external)?(kafka)?", RegexOptions.ExplicitCapture)]
    private static partial Regex KindPrefix();

    /// <summary>
    /// Matches the files that turn their folder into a kustomization or a Helm chart, and the device names of Windows,
    /// which are reserved with any extension.
    /// </summary>
    [GeneratedRegex(
        @"^((kustomization|chart)\z|(con|prn|aux|nul|com[0-9]|lpt[0-9])(\.|\z))",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Reserved();
}
