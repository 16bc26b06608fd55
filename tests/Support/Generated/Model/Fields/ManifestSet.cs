namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>The resources of a repository as editable JSON, with one file for each. Immutable.</summary>
internal sealed class ManifestSet
{
    private readonly ImmutableSortedDictionary<ResourceKey, JsonElement> _manifests;
    private readonly ImmutableSortedDictionary<string, string> _files;

    private ManifestSet(
        ImmutableSortedDictionary<ResourceKey, JsonElement> manifests,
        ImmutableSortedDictionary<string, string> files
    )
    {
        _manifests = manifests;
        _files = files;
    }

    public static ManifestSet Empty { get; } =
        new(
            ImmutableSortedDictionary<ResourceKey, JsonElement>.Empty,
            ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal)
        );

    public IEnumerable<ResourceKey> Keys => _manifests.Keys;

    public static ResourceKey KeyOf(JsonObject manifest) =>
        ResourceKey.Of(
            (string)manifest["kind"]!,
            (string)manifest["metadata"]!["namespace"]!,
            (string)manifest["metadata"]!["name"]!
        );

    /// <summary>Returns a copy of a manifest, which the caller may edit.</summary>
    public JsonObject Get(ResourceKey key) => JsonObject.Create(_manifests[key])!;

    /// <summary>Adds a manifest, or replaces the manifest that has its key.</summary>
    /// <returns>This instance if nothing changes.</returns>
    public ManifestSet With(JsonObject manifest)
    {
        var key = KeyOf(manifest);
        var json = JsonSerializer.SerializeToElement(manifest);
        var text = YamlText.Write(json);
        return _files.GetValueOrDefault(PathOf(key)) == text
            ? this
            : new ManifestSet(_manifests.SetItem(key, json), _files.SetItem(PathOf(key), text));
    }

    /// <summary>Adds a file that is not a manifest, such as a schema.</summary>
    public ManifestSet WithFile(string path, string content) => new(_manifests, _files.SetItem(path, content));

    public ManifestSet Without(ResourceKey key) => new(_manifests.Remove(key), _files.Remove(PathOf(key)));

    /// <summary>Returns the content of each file by its path.</summary>
    public ImmutableSortedDictionary<string, string> ToFiles() => _files;

    private static string PathOf(ResourceKey key) => $"{key.Namespace}/{key.Kind.ToLowerInvariant()}-{key.Name}.yaml";
}
