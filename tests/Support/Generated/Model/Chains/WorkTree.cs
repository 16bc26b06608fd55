using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>The manifests of a repository at one moment, and the files that they are in. Immutable.</summary>
internal sealed record WorkTree(ImmutableList<Manifest> Manifests)
{
    /// <summary>The content of each file that is not a manifest, such as a schema, by its path.</summary>
    public ImmutableDictionary<string, string> OtherFiles { get; init; } = ImmutableDictionary<string, string>.Empty;

    public Manifest? Find(string? id) => Manifests.Find(manifest => manifest.Id == id);

    public Manifest? Find(ResourceKey? key) => Manifests.Find(manifest => manifest.Key == key);

    /// <summary>Adds a manifest, or replaces the manifest that has its ID.</summary>
    public WorkTree With(Manifest manifest) =>
        this with
        {
            Manifests = Find(manifest.Id) is { } previous
                ? Manifests.Replace(previous, manifest)
                : Manifests.Add(manifest),
        };

    public WorkTree Without(Manifest manifest) =>
        this with
        {
            Manifests = Manifests.RemoveAll(other => other.Id == manifest.Id),
        };

    public IEnumerable<Manifest> ChildrenOf(Manifest parent) => Manifests.Where(child => child.Parent == parent.Key);

    /// <summary>Returns the manifest and all that reference it, directly or through others.</summary>
    public List<Manifest> WithDependents(Manifest root)
    {
        List<Manifest> found = [root];
        for (var index = 0; index < found.Count; index++)
        {
            var target = found[index].Key;
            found.AddRange([.. Manifests.Except(found).Where(other => other.ReferencesTo(target).Any())]);
        }

        return found;
    }

    /// <summary>
    /// Gives a manifest another key, as a careful user would. Each object keeps its name in the server, and each
    /// reference follows. A parent reference is immutable, so the children get new keys too.
    /// </summary>
    public WorkTree Relocate(Manifest manifest, ResourceKey key)
    {
        var tree = With(manifest.PinName().WithKey(key));
        foreach (var id in Manifests.Where(other => other.ReferencesTo(manifest.Key).Any()).Select(other => other.Id))
        {
            var referrer = tree.Find(id)!;
            var isChild = referrer.Parent == manifest.Key;
            foreach (var field in referrer.ReferencesTo(manifest.Key).ToList())
                referrer = referrer.WithReference(field, key);
            tree = tree.With(referrer);

            if (key.Namespace != manifest.Key.Namespace && referrer.Key.Namespace == manifest.Key.Namespace)
                tree = tree.Relocate(referrer, ResourceKey.Of(referrer.Key.Kind, key.Namespace, referrer.Key.Name));
            else if (isChild)
                tree = tree.Relocate(referrer, tree.NextKey(referrer.Key));
        }

        return tree;
    }

    /// <summary>Returns a key with a longer name that no manifest has.</summary>
    public ResourceKey NextKey(ResourceKey key)
    {
        var next = ResourceKey.Of(key.Kind, key.Namespace, key.Name + "x");
        return Find(next) is null ? next : NextKey(next);
    }

    public bool HasUniqueKeys() => Manifests.DistinctBy(manifest => manifest.Key).Count() == Manifests.Count;

    public ManifestSet ToSet()
    {
        var others = OtherFiles.Aggregate(ManifestSet.Empty, (set, file) => set.WithFile(file.Key, file.Value));
        return Manifests.Aggregate(others, (set, manifest) => set.With(manifest.ToNode()));
    }

    public ImmutableSortedDictionary<string, string> ToFiles() =>
        Manifests
            .GroupBy(manifest => manifest.File)
            .ToImmutableSortedDictionary(
                file => file.Key,
                file => YamlText.WriteAll(file.Select(manifest => manifest.Json)),
                StringComparer.Ordinal
            )
            .AddRange(OtherFiles);
}
