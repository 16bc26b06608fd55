using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// Finds the resource or patch file that sets a field of a rendered resource. Kustomize's own origin annotation names
/// only the base, while the wrong value is often in a patch. Not thread-safe.
/// </summary>
internal sealed class KustomizeOrigins
{
    private readonly ILookup<string?, Document> _byKind;
    private readonly ILookup<string, Document> _byName;

    public KustomizeOrigins(RenderJob job)
    {
        var documents = job
            .Manifests.DistinctBy(file => file.Path)
            .SelectMany(file => RenderMarker.Parse(file).Documents.Select(root => Document.Of(file, root)))
            .ToList();
        _byKind = documents.ToLookup(document => document.Root.Text("kind"));
        _byName = documents.ToLookup(document => $"{document.Root.Text("kind")}/{document.Name}");
    }

    /// <returns>Null if no file has the value, for example because an inline patch sets it.</returns>
    public FieldOrigin? Find(ManifestNode? rendered, FieldPath path)
    {
        var candidates = Candidates(rendered);
        var value = rendered.At(path);
        var document = value is null
            ? candidates.FirstOrDefault()
            : candidates.LastOrDefault(candidate => IsSame(candidate.Root.At(path), value));
        return document is null ? null : new FieldOrigin(document.File, document.Root.PositionAt(path));
    }

    /// <summary>
    /// Returns the documents with the longest name that the rendered name contains, to allow for affixes.
    /// </summary>
    private List<Document> Candidates(ManifestNode? rendered)
    {
        var metadata = rendered.Field("metadata");
        var name = metadata.Text("name") ?? "";
        var exact = _byName[$"{rendered.Text("kind")}/{name}"];
        var matches = (exact.Any() ? exact : _byKind[rendered.Text("kind")])
            .Where(document => document.Name.Length > 0 && name.Contains(document.Name, StringComparison.Ordinal))
            .ToList();
        var longest = matches.Select(document => document.Name.Length).DefaultIfEmpty().Max();
        matches.RemoveAll(document => document.Name.Length < longest);
        var inNamespace = matches.FindAll(document =>
            document.Namespace is null || document.Namespace == metadata.Text("namespace")
        );
        return inNamespace.Count > 0 ? inNamespace : matches;
    }

    private static bool IsSame(ManifestNode? written, ManifestNode rendered) =>
        written switch
        {
            null => false,
            ManifestNode.Scalar scalar => scalar.Text == (rendered as ManifestNode.Scalar)?.Text,
            _ => true,
        };

    private sealed record Document(RepositoryEntry File, ManifestNode Root, string Name, string? Namespace)
    {
        public static Document Of(RepositoryEntry file, ManifestNode root) =>
            new(file, root, root.Field("metadata").Text("name") ?? "", root.Field("metadata").Text("namespace"));
    }
}

/// <summary>The place in the repository where a field of a rendered resource is written.</summary>
internal sealed record FieldOrigin(RepositoryEntry File, TextPosition At);
