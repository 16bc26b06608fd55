using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>Text to parse: a plain file, or the output of a render.</summary>
/// <param name="file">The plain file, or the file that marks the rendered folder.</param>
/// <param name="render">Null for a plain file.</param>
internal sealed class ManifestSource(RepositoryEntry file, RenderedFolder? render = null)
{
    /// <summary>The name in messages.</summary>
    public string Name => file.DisplayPath;

    /// <summary>The hash of the content; null if the content is not cached.</summary>
    public string? Id => render?.Result.Id ?? file.Id;

    /// <summary>The size of the content in bytes.</summary>
    public long Size => render?.Result.Output.Length ?? file.Size;

    /// <summary>The job that rendered the text; null for a plain file.</summary>
    public RenderJob? Render => render?.Job;

    public byte[] Read() => render?.Result.Output ?? file.Read();

    /// <summary>Returns the folder that relative paths start from in the document at a line.</summary>
    public RepositoryEntry FolderAt(int line) => render?.SchemaFolderAt(line) ?? file.Parent!;
}
