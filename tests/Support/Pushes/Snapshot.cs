namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>
/// The content of one commit. Its validity follows from how it was generated, not from the parser. Immutable.
/// </summary>
/// <param name="Manifests">The manifests by their name in the server.</param>
internal sealed record Snapshot(ImmutableSortedDictionary<string, Manifest> Manifests)
{
    /// <summary>The source in the reconciler's configuration, and the folder that it tracks.</summary>
    public const string PlatformSource = "platform";

    /// <summary>The GitSource, and the folder that it tracks.</summary>
    public const string TeamSource = "team";

    public static ImmutableArray<string> Sources { get; } = [PlatformSource, TeamSource];

    /// <summary>The source whose tracked folder has another name; null if there is none.</summary>
    public string? RenamedFolder { get; init; }

    public bool IsValid => Sources.All(IsValidFor);

    public bool IsValidFor(string source) =>
        RenamedFolder != source && Of(source).Any() && Of(source).All(manifest => manifest.Defect == Defect.None);

    public IEnumerable<Manifest> Of(string source) => Manifests.Values.Where(manifest => manifest.Source == source);

    public string PathOf(Manifest manifest) =>
        $"{manifest.Source}{(RenamedFolder == manifest.Source ? "-renamed" : "")}/{manifest.FileName}";

    public Snapshot With(Manifest manifest) => this with { Manifests = Manifests.SetItem(manifest.Name, manifest) };

    public Snapshot Without(Manifest manifest) => this with { Manifests = Manifests.Remove(manifest.Name) };

    public Snapshot Repair() =>
        Manifests.Values.Aggregate(this with { RenamedFolder = null }, (snapshot, manifest) =>
            snapshot.With(manifest with { Defect = Defect.None })
        );
}
