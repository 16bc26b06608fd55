using System.Text.RegularExpressions;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>The resources that one ignored file describes or may describe. Immutable.</summary>
/// <param name="Manifests">Without file names, because the result is cached by content.</param>
/// <param name="Affixes">The comma-separated name prefix and suffix of a kustomization; null if it has none.</param>
internal sealed partial record IgnoredFile(
    IReadOnlyList<IgnoredManifest> Manifests,
    string? Affixes = null,
    long SearchedBytes = 0,
    long ParsedBytes = 0
)
{
    private const string SopsValue = "ENC[AES";

    private static readonly IgnoredManifest AnyResource = new("", null, null, null);

    private static readonly IgnoredManifest Unreadable = AnyResource with { Cause = SkipCause.Unreadable };

    /// <summary>Some JSON writers escape the slash.</summary>
    [GeneratedRegex(@"gitopskafka\.io\\?/v")]
    private static partial Regex OwnApiVersion { get; }

    /// <summary>Matches <see cref="ManifestDocument.Name"/> unless a part is missing or is a placeholder.</summary>
    [GeneratedRegex(@"^(?<kind>\w+)(/(?<namespace>[\w.-]*))?/(?<name>[\w.-]+)$", RegexOptions.ExplicitCapture)]
    private static partial Regex DocumentName { get; }

    [GeneratedRegex("""\bkind["']?\s*:\s*["']?(?<kind>\w+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex KindField { get; }

    [GeneratedRegex("""\bname(Prefix|Suffix)["']?\s*:\s*["']?(?<affix>[\w.-]*)""", RegexOptions.ExplicitCapture)]
    private static partial Regex RenamingField { get; }

    /// <summary>
    /// Matches a Git LFS pointer, Ansible Vault, an armored message, binary content, and Base64 or a similar encoding
    /// that is longer than a checksum.
    /// </summary>
    [GeneratedRegex(
        @"\A(version https://git-lfs\.|\$ANSIBLE_VAULT|-----BEGIN (PGP MESSAGE|AGE|PKCS7|CMS)|GITCRYPT)"
            + @"|\A(?=\S{40})[\w+/=.:\r\n-]{140,}\z|[\x01-\x08\x0E-\x1A]",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex OpaqueContent { get; }

    [GeneratedRegex(@"\{\{-?\s*define\b")]
    private static partial Regex DefineAction { get; }

    [GeneratedRegex("""helm\.sh/hook["']?\s*:[\w \t"',-]{0,200}\btest""")]
    private static partial Regex TestHook { get; }

    /// <summary>The manifests that the content would hide even if the file were read.</summary>
    public IReadOnlyList<IgnoredManifest> Hidden { get; private init; } = [];

    /// <summary>Whether the file has named Helm templates.</summary>
    public bool DefinesTemplates { get; private init; }

    public bool IsTestHook { get; private init; }

    public static IgnoredFile Read(RepositoryEntry file, long maxParsedBytes)
    {
        var size = file.Size;
        // Reading a named pipe in a working tree would block.
        if (size == 0)
            return new IgnoredFile([]);
        if (size > JsonFiles.MaxBytes)
            return new IgnoredFile([]) { Hidden = [Unreadable] };
        var content = file.Read();
        var text = TextOf(content);
        var affixes = RenamingField.Matches(text).Select(field => field.Groups["affix"].Value);
        var searched = new IgnoredFile([], JoinAffixes(affixes), content.Length);
        var isOurs = OwnApiVersion.IsMatch(text);
        if (!isOurs && !text.Contains(SopsValue, StringComparison.Ordinal))
            return OpaqueContent.IsMatch(text) ? searched with { Hidden = [Unreadable] } : searched;

        var limits = ManifestLimits.Default with { MaxFileBytes = int.MaxValue };
        var parsed = content.Length <= maxParsedBytes ? ManifestParser.Parse("ignored.yaml", content, limits) : null;
        return searched with
        {
            Manifests = isOurs ? NamesIn(parsed) ?? KindsIn(text) : [],
            Hidden = parsed?.Hidden ?? (isOurs ? [] : [Unreadable]),
            ParsedBytes = parsed is null ? 0 : content.Length,
            DefinesTemplates = DefineAction.IsMatch(text),
            IsTestHook = TestHook.IsMatch(text),
        };
    }

    /// <summary>
    /// Returns whether a file may be a part of a base, and is ignored or cannot be read. It parses only the files that
    /// SOPS encrypted, because it runs on the whole repository.
    /// </summary>
    public static bool MayHideBase(RepositoryEntry file, bool isIgnored, long maxParsedBytes)
    {
        var size = file.Size;
        if (size == 0 || size > JsonFiles.MaxBytes)
            return size > 0;
        var text = TextOf(file.Read());
        var isMarker = RenderMarker.IsMarkerName(file.Name);
        if (OpaqueContent.IsMatch(text) || (isIgnored && (isMarker || OwnApiVersion.IsMatch(text))))
            return true;
        if (!text.Contains(SopsValue, StringComparison.Ordinal))
            return false;
        return isMarker
            || file.Name.StartsWith("values", StringComparison.Ordinal)
            || Read(file, maxParsedBytes)
                .Hidden.Any(manifest => manifest.Cause is SkipCause.Encrypted or SkipCause.Unreadable);
    }

    public static string? JoinAffixes(IEnumerable<string?> affixes) =>
        affixes.OfType<string>().Distinct(StringComparer.Ordinal).ToList() is [_, ..] all
            ? string.Join(',', all)
            : null;

    /// <summary>Removing zero bytes makes the ASCII text of a UTF-16 file searchable.</summary>
    private static string TextOf(byte[] content) =>
        Encoding.Latin1.GetString(content).Replace("\0", "", StringComparison.Ordinal);

    /// <returns>Null if the name of any resource is unknown. Other errors do not matter.</returns>
    private static List<IgnoredManifest>? NamesIn(ManifestFile? file)
    {
        if (file is null)
            return null;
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
