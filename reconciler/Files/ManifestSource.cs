using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>Text to parse: a plain file, or the output of a render.</summary>
internal abstract class ManifestSource
{
    /// <summary>The name in messages.</summary>
    public abstract string Name { get; }

    /// <summary>The hash of the content; null if the content is not cached.</summary>
    public abstract string? Id { get; }

    /// <summary>The size of the content in bytes.</summary>
    public abstract long Size { get; }

    /// <summary>The job that rendered the text; null for a plain file.</summary>
    public abstract RenderJob? Render { get; }

    public static ManifestSource Of(RepositoryEntry file) => new PlainFile(file);

    public static ManifestSource Of(RenderedFolder render) => new RenderOutput(render);

    public abstract byte[] Read();

    /// <summary>Returns the folder that relative paths start from in the document at a line.</summary>
    public abstract RepositoryEntry FolderAt(int line);

    private sealed class PlainFile(RepositoryEntry file) : ManifestSource
    {
        public override string Name => file.DisplayPath;

        public override string? Id => file.Id;

        public override long Size => file.Size;

        public override RenderJob? Render => null;

        public override byte[] Read() => file.Read();

        public override RepositoryEntry FolderAt(int line) => file.Parent!;
    }

    private sealed class RenderOutput(RenderedFolder render) : ManifestSource
    {
        public override string Name => render.Name;

        public override string? Id => render.Result.Id;

        public override long Size => render.Result.Output.Length;

        public override RenderJob? Render => render.Job;

        public override byte[] Read() => render.Result.Output;

        public override RepositoryEntry FolderAt(int line) => render.SchemaFolderAt(line);
    }
}
