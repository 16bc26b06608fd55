using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>Text to parse: a plain file, or the output of a render.</summary>
/// <param name="Name">The name in messages.</param>
/// <param name="Id">The hash of the content; null if the content is not cached.</param>
/// <param name="FolderAt">Returns the folder that relative paths start from in the document at a line.</param>
/// <param name="Render">Null for a plain file.</param>
internal sealed record ManifestSource(
    string Name,
    string? Id,
    Func<long> Size,
    Func<byte[]> Read,
    Func<int, RepositoryEntry> FolderAt,
    RenderJob? Render
)
{
    public static ManifestSource Of(RepositoryEntry file) =>
        new(file.DisplayPath, file.Id, () => file.Size, file.Read, _ => file.Parent!, null);

    public static ManifestSource Of(RenderedFolder render) =>
        new(
            render.Name,
            render.Result.Id,
            () => render.Result.Output.Length,
            () => render.Result.Output,
            render.SchemaFolderAt,
            render.Job
        );
}
