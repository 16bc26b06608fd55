using System.Security.Cryptography;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// One run of Kustomize or Helm: its arguments and every file that the tool may read. The tool runs in a temporary
/// folder that holds only these files. Not thread-safe.
/// </summary>
/// <param name="marker">The kustomization file or <c>Chart.yaml</c>.</param>
internal sealed class RenderJob(string tool, RepositoryEntry marker, GitSourceOptions limits)
{
    public const string Kustomize = "kustomize";
    public const string Helm = "helm";

    /// <summary>
    /// The folder that holds the copies of the repository's files, relative to the working directory.
    /// </summary>
    public const string RepositoryFolder = "repository";

    public const int MaxErrors = 100;

    private readonly SortedDictionary<string, StagedFile> _files = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _links = new(StringComparer.Ordinal);
    private readonly List<ManifestError> _errors = [];
    private long _bytes;
    private int _entries;

    public string Tool => tool;

    public RepositoryEntry Marker => marker;

    public RepositoryEntry Folder => marker.Parent!;

    public List<string> Arguments { get; } = [];

    /// <summary>Whether Kustomize needs Helm, for <c>helmCharts</c>.</summary>
    public bool RunsHelm { get; set; }

    /// <summary>
    /// The namespace of rendered resources without one; null for the default namespace of the source.
    /// </summary>
    public string? Namespace { get; set; }

    /// <summary>The repository files that the job reads, by path.</summary>
    public Dictionary<string, RepositoryEntry> Inputs { get; } = new(StringComparer.Ordinal);

    /// <summary>The paths of the bases, components and charts that the job includes.</summary>
    public HashSet<string> IncludedFolders { get; } = new(StringComparer.Ordinal);

    /// <summary>The resource and patch files of a kustomization, in the order in which they take effect.</summary>
    public List<RepositoryEntry> Manifests { get; } = [];

    /// <summary>The values that must not appear in a message of the tool.</summary>
    public HashSet<string> Secrets { get; } = new(StringComparer.Ordinal);

    /// <summary>The files to write, by their path in the working directory.</summary>
    public IReadOnlyDictionary<string, StagedFile> Files => _files;

    /// <summary>The symbolic links to create, and their targets. Both are paths in the working directory.</summary>
    public IReadOnlyDictionary<string, string> Links => _links;

    /// <summary>The reasons why the tool must not run.</summary>
    public IReadOnlyList<ManifestError> Errors => _errors;

    /// <summary>Whether a limit was reached. Scans stop then, and <see cref="Errors"/> is not empty.</summary>
    public bool IsFull => _errors.Count >= MaxErrors || _entries > limits.MaxFiles || _bytes > limits.MaxTotalBytes;

    public static string StagedPath(string repositoryPath) =>
        repositoryPath.Length == 0 ? RepositoryFolder : $"{RepositoryFolder}/{repositoryPath}";

    /// <summary>Copies a file of the repository to a path in the working directory.</summary>
    /// <param name="content">Text to write instead of the file's own content.</param>
    public void AddFile(string path, RepositoryEntry file, string? content = null)
    {
        Inputs[file.Path] = file;
        if (content is not null)
            AddText(path, content);
        else if (!_files.ContainsKey(path))
            Add(path, new StagedFile(file.Id, file.Read, file), file.Size);
    }

    public void AddText(string path, string content)
    {
        var bytes = Encoding.UTF8.GetBytes(content);
        Add(path, new StagedFile(Convert.ToHexString(SHA256.HashData(bytes)), () => bytes, null), bytes.Length);
    }

    /// <summary>Recreates the links of a lookup. Their targets are always inside the working directory.</summary>
    public void AddLinks(PathLookup lookup)
    {
        foreach (var (link, target) in lookup.Links)
            _links[StagedPath(link)] = StagedPath(target);
    }

    /// <summary>Counts a file or folder against the limits.</summary>
    public void Count(long bytes)
    {
        var wasFull = IsFull;
        _entries++;
        _bytes += bytes;
        if (IsFull && !wasFull)
        {
            Reject(
                marker,
                GitRule.RenderLimit,
                $"the input of {tool} exceeds {limits.MaxFiles} files or {limits.MaxTotalBytes} bytes: "
                    + "remove files, or raise MaxFiles or MaxTotalBytes"
            );
        }
    }

    /// <param name="at">The node in the file that causes the error; null for the whole file.</param>
    public void Reject(RepositoryEntry file, string rule, string message, ManifestNode? at = null)
    {
        var (line, column) = at?.Position ?? default;
        Reject(new ManifestError(file.DisplayPath, line, column, null, rule, message));
    }

    public void Reject(ManifestError error)
    {
        if (_errors.Count < MaxErrors)
            _errors.Add(error);
    }

    /// <summary>Returns a hash of everything that determines the result; null for files on disk.</summary>
    public string? Fingerprint()
    {
        if (marker.Id is null)
            return null;
        string?[] parts =
        [
            tool,
            .. Arguments,
            .. _files.Select(file => $"{file.Key}\0{file.Value.Id}"),
            // A kustomization is staged in a normal form, but errors refer to its own text.
            .. Inputs.Values.Select(file => file.Id),
            .. _links.Select(link => $"{link.Key}\0{link.Value}"),
        ];
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', parts))));
    }

    private void Add(string path, StagedFile file, long size)
    {
        if (!RepositoryPath.IsPlain(path))
        {
            Reject(
                marker,
                GitRule.RenderForbidden,
                $"the file name {GitRule.Quote(path)} is not allowed: rename the file"
            );
            return;
        }

        _files[path] = file;
        Count(size);
    }
}

/// <summary>The content of a file in the working directory of a render.</summary>
/// <param name="Id">The hash of the content; null for a file on disk.</param>
/// <param name="Origin">The file that is copied; null for generated text.</param>
internal sealed record StagedFile(string? Id, Func<byte[]> Read, RepositoryEntry? Origin);
