using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// A rendered kustomization or chart. It maps lines of the output, which users never see, back to the repository's
/// files. It reads those files on demand, so the repository must still be open. Not thread-safe.
/// </summary>
internal sealed class RenderedFolder(RenderJob job, RenderResult result)
{
    private const string HelmSource = "# Source: ";

    private readonly Lazy<string[]> _lines = new(() => Encoding.UTF8.GetString(result.Output).Split('\n'));
    private readonly Lazy<KustomizeOrigins> _origins = new(() => new KustomizeOrigins(job));
    private (int Start, ManifestNode? Root) _lastParsed = (-1, null);

    public RenderJob Job => job;

    public RenderResult Result => result;

    /// <summary>The file name under which the output is parsed.</summary>
    public string Name => job.Marker.DisplayPath;

    /// <summary>Moves an error in rendered output to the file that causes it. Other errors stay as they are.</summary>
    public static ManifestError Locate(ManifestError error, IEnumerable<RenderedFolder> renders)
    {
        var render = renders.FirstOrDefault(render => render.Name == error.File && render.Result.Errors.Count == 0);
        // A kustomization has the name of its output.
        return render is null || error.Line == 0 || render.Result.Rewritten.Contains(error)
            ? error
            : render.Locate(error);
    }

    /// <summary>Reads the files that locating an error needs, so that the repository can be closed.</summary>
    public void LoadOrigins() => _ = _origins.Value;

    /// <summary>
    /// Returns the folder that a relative <c>spec.schemaFile</c> starts from in the document at a line.
    /// </summary>
    public RepositoryEntry SchemaFolderAt(int line)
    {
        if (job.Tool == RenderJob.Helm)
            return job.Folder;
        var origin = _origins.Value.Find(DocumentAt(StartOf(line)), FieldPath.Spec.Field("schemaFile"));
        return origin?.File.Parent ?? job.Folder;
    }

    private ManifestError Locate(ManifestError error)
    {
        var start = StartOf(error.Line);
        var document = DocumentAt(start);
        var metadata = document.Field("metadata");
        string?[] parts = [document.Text("kind"), metadata.Text("namespace"), metadata.Text("name")];
        var resource = string.Join('/', parts.OfType<string>());
        var context = resource.Length > 0 ? $"in {resource}, rendered from {Name}" : $"rendered from {Name}";
        var located = error with { Line = 0, Column = 0, Message = $"{error.Message} ({context})" };
        if (job.Tool == RenderJob.Helm)
            return located with { File = TemplateAt(start)?.DisplayPath ?? Name };
        if (_origins.Value.Find(document, error.Path ?? FieldPath.Root) is not { } origin)
            return located;
        return located with { File = origin.File.DisplayPath, Line = origin.At.Line, Column = origin.At.Column };
    }

    /// <summary>
    /// Returns the index of the first line of the document that contains a line, which counts from 1.
    /// </summary>
    private int StartOf(int line)
    {
        var index = Math.Clamp(line - 1, 0, _lines.Value.Length - 1);
        while (index > 0 && !IsSeparator(_lines.Value[index]))
            index--;
        return index;
    }

    private ManifestNode? DocumentAt(int start)
    {
        if (_lastParsed.Start != start)
        {
            var lines = _lines.Value.Skip(start).TakeWhile((line, index) => index == 0 || !IsSeparator(line));
            var tree = YamlTree.Read(Name, Encoding.UTF8.GetBytes(string.Join('\n', lines)));
            _lastParsed = (start, tree.Documents.FirstOrDefault());
        }

        return _lastParsed.Root;
    }

    /// <summary>
    /// Helm starts each document with a comment such as <c># Source: CHART/templates/topics.yaml</c>.
    /// </summary>
    private RepositoryEntry? TemplateAt(int start)
    {
        var comment = _lines
            .Value.Skip(start)
            .Take(2)
            .FirstOrDefault(line => line.StartsWith(HelmSource, StringComparison.Ordinal));
        var path = $"{RenderJob.StagedPath(job.Folder.Path)}/{comment?.Split('/', 2)[^1].TrimEnd()}";
        return job.Files.GetValueOrDefault(path)?.Origin;
    }

    private static bool IsSeparator(string line) => line.AsSpan().TrimEnd() is "---";
}
