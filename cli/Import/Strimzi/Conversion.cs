using GitOpsKafka.Cli.Import.Strimzi.Converters;
using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi;

/// <summary>
/// The state that the converters share: the input, and the manifests and notes so far. Not thread-safe.
/// </summary>
/// <param name="resources">The resources that have a supported kind and version.</param>
internal sealed class Conversion(IEnumerable<StrimziResource> resources, ConversionOptions options)
{
    private readonly ILookup<string, StrimziResource> _byKind = resources.ToLookup(resource => resource.Kind);
    private readonly HashSet<(string Kind, string Namespace, string Name)> _keys = [];
    private readonly HashSet<string> _notes = [];

    public ConversionOptions Options => options;

    public bool IsExternal => options.Target == ConversionTarget.External;

    public ImportResult Result { get; } = new();

    /// <summary>The ConfigMaps of the input, to which the resources can refer.</summary>
    public IReadOnlyList<StrimziResource> ConfigMaps { get; init; } = [];

    public IEnumerable<StrimziResource> All(string kind) => _byKind[kind];

    public StrimziResource? Find(string kind, string @namespace, string? name) =>
        _byKind[kind].FirstOrDefault(resource => resource.Namespace == @namespace && resource.Name == name);

    /// <summary>Returns the resources whose <c>strimzi.io/cluster</c> label names the parent.</summary>
    public IEnumerable<StrimziResource> ChildrenOf(StrimziResource parent, string kind) =>
        _byKind[kind].Where(child => child.Namespace == parent.Namespace && child.ClusterLabel.Text == parent.Name);

    /// <summary>Returns the text that a <c>valueFrom</c> field refers to, or null if the input lacks it.</summary>
    public string? ReadConfigMap(string @namespace, InputField valueFrom)
    {
        var reference = valueFrom["configMapKeyRef"];
        var configMap = ConfigMaps.FirstOrDefault(map =>
            map.Namespace == @namespace && map.Name == reference["name"].Text
        );
        return configMap?.Root["data"][reference["key"].Text ?? ""].Text;
    }

    /// <summary>Returns the name of the resource that replaces or references a Kafka or Connect cluster.</summary>
    public string NameOf(string strimziName) => IsExternal ? strimziName : strimziName + options.NameSuffix;

    /// <param name="source">The resource that the manifest replaces, or null if the manifest is additional.</param>
    /// <exception cref="CommandException">Another resource was converted to the same kind and name.</exception>
    public ImportedManifest Add(
        string kind,
        string @namespace,
        string name,
        JsonObject? spec,
        StrimziResource? source = null
    )
    {
        if (!_keys.Add((kind, @namespace, name)))
            throw new CommandException($"two resources convert to {kind} {@namespace}/{name}; convert them separately");
        var manifest = new ImportedManifest(kind, @namespace, name, spec ?? []);
        if (source is not null)
        {
            MetadataConverter.CarryIdentity(source, manifest.Spec);
            manifest = manifest with
            {
                Labels = MetadataConverter.ConvertEntries(source.Metadata["labels"], manifest.Spec),
                Annotations = MetadataConverter.ConvertEntries(source.Metadata["annotations"], manifest.Spec),
            };
            var pools = source.Kind == StrimziKinds.Kafka ? ChildrenOf(source, StrimziKinds.NodePool) : [];
            ProtectionConverter.Convert(this, manifest, [source, .. pools]);
        }

        Result.Manifests.Add(manifest);
        return manifest;
    }

    /// <summary>Adds a note, unless the report already has it.</summary>
    public void Note(string text)
    {
        if (_notes.Add(text))
            Result.Notes.Add(text);
    }

    public void AddStep(string text) => Result.NextSteps.Add(new NextStep(text));
}
