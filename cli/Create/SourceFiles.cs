using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Create;

/// <summary>One document in a file that can be edited. Immutable.</summary>
/// <param name="Index">The position of the document in its file.</param>
/// <param name="Json">Its content, with every scalar as text.</param>
internal sealed record SourceDocument(string Path, int Index, JsonObject Json)
{
    public string? Kind => Text("kind");

    /// <summary>Null if Kustomize or the source sets the namespace.</summary>
    public string? Namespace => Text("metadata", "namespace");

    public string? ResourceName => Text("metadata", "name");

    /// <summary>The name of the topic or user in Kafka.</summary>
    public string? Name => Text("spec", "topicName") ?? Text("spec", "userName") ?? ResourceName;

    /// <summary>Whether the document is a whole manifest, and not a patch of Kustomize.</summary>
    public bool IsManifest =>
        Text("apiVersion") == ResourceKinds.ApiVersion && Text("spec", "clusterRef", "name") is not null;

    private string? Text(params string[] path) =>
        (path.Aggregate((JsonNode?)Json, (node, name) => (node as JsonObject)?[name]) as JsonValue)?.ToString();
}

/// <summary>Finds and writes the files of a directory as they are on disk, without rendering them.</summary>
internal static class SourceFiles
{
    private static readonly UTF8Encoding Strict = new(
        encoderShouldEmitUTF8Identifier: false,
        throwOnInvalidBytes: true
    );

    /// <summary>Returns the manifests of a kind in a file, or in a directory without its hidden entries.</summary>
    public static IEnumerable<SourceDocument> Find(string path, string kind)
    {
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
        };
        var files =
            Directory.Exists(path) ? Directory.EnumerateFiles(path, "*", options)
            : File.Exists(path) ? [path]
            : [];
        return from file in files.Order(StringComparer.Ordinal)
            where
                (ManifestTree.IsYaml(file) || ManifestTree.IsJson(file))
                && new FileInfo(file).Length <= CliLimits.Source.MaxFileBytes
            let text = File.ReadAllText(file)
            where text.Contains(kind, StringComparison.Ordinal)
            from entry in (YamlEditor.Read(text) ?? []).Index()
            where entry.Item is JsonObject
            select new SourceDocument(file, entry.Index, (JsonObject)entry.Item!) into document
            where document.Kind == kind && document.IsManifest
            select document;
    }

    /// <summary>Returns the text without a byte order mark, which <see cref="Write"/> keeps.</summary>
    /// <exception cref="CommandException">The file is not UTF-8.</exception>
    public static string Read(string path)
    {
        try
        {
            return Strict.GetString(File.ReadAllBytes(path)).TrimStart('\uFEFF');
        }
        catch (DecoderFallbackException)
        {
            throw new CommandException($"{path}: only UTF-8 files can be edited; convert the file");
        }
    }

    public static void Write(string path, string text)
    {
        var hasMark = File.Exists(path) && File.ReadAllBytes(path).AsSpan().StartsWith(Encoding.UTF8.Preamble);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text, hasMark ? Encoding.UTF8 : Strict);
    }

    /// <summary>
    /// Returns the nearest kustomization above a file, within its repository or else within the directory.
    /// </summary>
    public static string? FindKustomization(string file, string directory)
    {
        var folders = FoldersAbove(file).ToList();
        var root = folders.Find(folder => Path.Exists(Path.Join(folder, ".git")))
            ?? Path.TrimEndingDirectorySeparator(directory);
        return folders
            .TakeWhile(folder => folder.StartsWith(root, StringComparison.Ordinal))
            .SelectMany(folder => RenderMarker.Kustomizations.Select(name => Path.Join(folder, name)))
            .FirstOrDefault(File.Exists);
    }

    /// <summary>A template whose expressions are all quoted is valid YAML.</summary>
    public static bool IsTemplate(string file) =>
        Read(file).Contains("{{", StringComparison.Ordinal)
        && FoldersAbove(file).Any(folder => File.Exists(Path.Join(folder, "Chart.yaml")));

    private static IEnumerable<string> FoldersAbove(string file)
    {
        for (var folder = Path.GetDirectoryName(file); folder is not null; folder = Path.GetDirectoryName(folder))
            yield return folder;
    }
}
