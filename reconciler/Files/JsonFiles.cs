using System.Text.RegularExpressions;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// Decides which <c>.json</c> files are manifests. Most are not: repositories also hold dashboards, lock files and JSON
/// with comments, and their size or syntax must not reject a revision. Results are cached by content. Not thread-safe.
/// </summary>
internal sealed partial class JsonFiles
{
    /// <summary>The largest file that is inspected. Git loads a file into memory as a whole.</summary>
    public const int MaxBytes = 64 << 20;

    /// <summary>A manifest of another API group is only counted, which is not worth parsing a large file.</summary>
    private const int MaxForeignBytes = 256 << 10;

    private const int MaxCached = 100_000;

    private readonly Dictionary<string, bool> _cache = new(StringComparer.Ordinal);

    [GeneratedRegex(
        """["']?(?:apiVersion["']?\s*:\s*["']?(?<group>[\w.-]*)|kind["']?\s*:\s*["']?(?<kind>\w+))""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex TypeField { get; }

    public bool IsManifest(RepositoryEntry file)
    {
        if (file.Id is not { } id)
            return IsManifest(file.Read());
        if (_cache.TryGetValue(id, out var isManifest))
            return isManifest;
        if (_cache.Count >= MaxCached)
            _cache.Clear();
        return _cache[id] = IsManifest(file.Read());
    }

    private static bool IsManifest(byte[] content)
    {
        // Removing zero bytes makes the ASCII field names of a UTF-16 file searchable.
        var text = Encoding.Latin1.GetString(content).Replace("\0", "", StringComparison.Ordinal);
        var hasApiVersion = false;
        var hasOwnKind = false;
        for (var match = TypeField.Match(text); match.Success; match = match.NextMatch())
        {
            if (match.Groups["group"].Value.StartsWith("gitopskafka", StringComparison.OrdinalIgnoreCase))
                return true;
            hasApiVersion |= match.Groups["group"].Success;
            hasOwnKind |= ResourceKinds.Find(match.Groups["kind"].Value) is not null;
        }

        // The parser decides about the rest: a mistyped group, a missing apiVersion, or another API group.
        var isCandidate = hasOwnKind || (hasApiVersion && content.Length <= MaxForeignBytes);
        return isCandidate && IsKubernetesObject(content);
    }

    private static bool IsKubernetesObject(byte[] content)
    {
        try
        {
            using var document = JsonDocument.Parse(TextFile.Decode(content) ?? "null");
            var root = document.RootElement;
            return root.ValueKind == JsonValueKind.Object && root.TryGetProperty("kind", out _);
        }
        catch (JsonException)
        {
            return false;
        }
    }
}
