using System.Text;
using System.Text.RegularExpressions;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>The resources that one ignored file describes or may describe. Immutable.</summary>
/// <param name="Manifests">Without file names, because the result is cached by content.</param>
/// <param name="Renames">Whether the file is a kustomization with a name prefix or suffix.</param>
internal sealed partial record IgnoredFile(
    IReadOnlyList<IgnoredManifest> Manifests,
    bool Renames = false,
    long SearchedBytes = 0,
    long ParsedBytes = 0
)
{
    private static readonly IgnoredManifest AnyResource = new("", null, null, null);

    /// <summary>Matches <see cref="ManifestDocument.Name"/> unless a part is missing or is a placeholder.</summary>
    [GeneratedRegex(@"^(?<kind>\w+)(/(?<namespace>[\w.-]*))?/(?<name>[\w.-]+)$", RegexOptions.ExplicitCapture)]
    private static partial Regex DocumentName { get; }

    [GeneratedRegex("""\bkind["']?\s*:\s*["']?(?<kind>\w+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex KindField { get; }

    [GeneratedRegex("""\bname(Prefix|Suffix)["']?\s*:""", RegexOptions.ExplicitCapture)]
    private static partial Regex RenamingField { get; }

    public static IgnoredFile Read(RepositoryEntry file, long maxParsedBytes)
    {
        if (file.Size > JsonFiles.MaxBytes)
            return new IgnoredFile([AnyResource]);
        var content = file.Read();

        // Removing zero bytes makes the ASCII text of a UTF-16 file searchable.
        var text = Encoding.Latin1.GetString(content).Replace("\0", "", StringComparison.Ordinal);
        if (!text.Contains("gitopskafka.io/v", StringComparison.Ordinal))
            return new IgnoredFile([], RenamingField.IsMatch(text), content.Length);
        var isParsed = content.Length <= maxParsedBytes;
        var manifests = (isParsed ? Parse(content) : null) ?? KindsIn(text);
        return new IgnoredFile(manifests, RenamingField.IsMatch(text), content.Length, isParsed ? content.Length : 0);
    }

    /// <returns>Null if the name of any resource is unknown. Other errors do not matter.</returns>
    private static List<IgnoredManifest>? Parse(byte[] content)
    {
        var limits = ManifestLimits.Default with { MaxFileBytes = int.MaxValue };
        var file = ManifestParser.Parse("ignored.yaml", content, limits);
        var names = file.Documents.Select(document => DocumentName.Match(document.Name)).ToList();
        if (names.Exists(name => !name.Success) || (names.Count == 0 && !file.Errors.IsEmpty))
            return null;
        return names.ConvertAll(name => new IgnoredManifest(
            "",
            name.Groups["kind"].Value,
            name.Groups["namespace"].Length > 0 ? name.Groups["namespace"].Value : null,
            name.Groups["name"].Value
        ));
    }

    /// <summary>
    /// Returns a wildcard for each GitOpsKafka kind that the text names, or one for all kinds if it names none.
    /// </summary>
    private static List<IgnoredManifest> KindsIn(string text)
    {
        var kinds = new SortedSet<string>(StringComparer.Ordinal);
        for (var match = KindField.Match(text); match.Success; match = match.NextMatch())
        {
            if (ResourceKinds.Find(match.Groups["kind"].Value) is not null)
                kinds.Add(match.Groups["kind"].Value);
        }

        return kinds.Count == 0 ? [AnyResource] : [.. kinds.Select(kind => AnyResource with { Kind = kind })];
    }
}
