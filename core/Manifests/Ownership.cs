using System.Text.RegularExpressions;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Decides whether a document is meant for GitOpsKafka. The resource of a skipped document would be pruned, so a
/// doubtful document counts as ours and fails validation.
/// </summary>
internal static partial class Ownership
{
    private const string Product = "gitopskafka";

    /// <summary>Returns whether a parsed document is one of our resources, or a mistyped one.</summary>
    /// <param name="isJsonFile">Many tools put <c>kind</c> in JSON files, so there it is not enough by itself.</param>
    public static bool IsOurs(ManifestNode.Map root, bool isJsonFile)
    {
        var apiVersion = root.TextOf("apiVersion");
        if (apiVersion is not null && ResemblesOurGroup(apiVersion))
            return true;
        if (apiVersion is not null && IsCustomGroup(apiVersion))
            return false;
        if (root.Entries.Any(IsMistypedApiVersion))
            return true;
        var hasMetadata = root.Find("metadata")?.Value is ManifestNode.Map;
        var spec = root.Find("spec")?.Value as ManifestNode.Map;
        if (root.TextOf("kind") is not { } kind)
            return apiVersion is null && hasMetadata && spec?.Find("clusterRef") is not null;
        if (isJsonFile && !hasMetadata && spec is null)
            return false;
        return ResourceKinds.Find(kind) is not null
            || (apiVersion is null && ResourceKinds.All.Any(known => IsWithinEditDistance(kind, known.Type.Kind, 1)));
    }

    /// <summary>Searches text that cannot be parsed for its <c>apiVersion</c> and <c>kind</c> fields.</summary>
    public static TextOwner OwnerOf(string text)
    {
        if (text.Contains(ResourceKinds.ApiVersion, StringComparison.Ordinal))
            return TextOwner.Ours;
        var ourKinds = 0;
        var customGroups = 0;
        var isForeign = false;
        for (var field = TypeField().Match(text); field.Success; field = field.NextMatch())
        {
            var value = field.Groups["value"].Value;
            if (field.Groups["key"].ValueSpan is "kind")
            {
                ourKinds += ResourceKinds.Find(value) is null ? 0 : 1;
            }
            else if (ResemblesOurGroup(value))
            {
                return TextOwner.Ours;
            }
            else if (ApiVersion().IsMatch(value))
            {
                isForeign = true;
                customGroups += IsCustomGroup(value) ? 1 : 0;
            }
        }

        // Other operators use our kind names too, but each of their objects names its group.
        if (ourKinds > customGroups)
            return TextOwner.Ours;
        return isForeign ? TextOwner.Foreign : TextOwner.Unknown;
    }

    /// <summary>Returns the names of our kinds in text that cannot be parsed.</summary>
    public static IEnumerable<string> KindsIn(string text) =>
        TypeField()
            .Matches(text)
            .Select(field => field.Groups["value"].Value)
            .Where(value => ResourceKinds.Find(value) is not null)
            .Distinct(StringComparer.Ordinal);

    private static bool ResemblesOurGroup(string apiVersion)
    {
        if (apiVersion.Contains(Product, StringComparison.OrdinalIgnoreCase))
            return true;
        var group = apiVersion.Split('/')[0];
        return IsWithinEditDistance(group, ResourceKinds.Group, 3)
            || group.Split('.').Any(label => IsWithinEditDistance(label, Product, 2));
    }

    /// <summary>The group of a CRD contains a dot. No built-in group has one of our kinds.</summary>
    private static bool IsCustomGroup(string apiVersion) =>
        apiVersion.Split('/') is [var group, _] && group.Contains('.');

    private static bool IsMistypedApiVersion(ManifestEntry entry) =>
        entry.Value is ManifestNode.Scalar { Text: ResourceKinds.ApiVersion }
        && (
            entry.Key.Contains("apiVersion", StringComparison.OrdinalIgnoreCase)
            || IsWithinEditDistance(entry.Key, "apiVersion", 2)
        );

    private static bool IsWithinEditDistance(string word, string known, int maxEdits) =>
        Math.Abs(word.Length - known.Length) <= maxEdits && WordSuggestion.Distance(word, known) <= maxEdits;

    [GeneratedRegex(
        """\b(?<key>apiVersion|kind)["']?[ \t]{0,80}:[ \t]{0,80}["']?(?<value>[\w./-]{1,300})""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex TypeField();

    [GeneratedRegex(@"^([a-z0-9.-]+/)?v[0-9]+((alpha|beta)[0-9]*)?\z", RegexOptions.ExplicitCapture)]
    private static partial Regex ApiVersion();
}

/// <summary>What the <c>apiVersion</c> and <c>kind</c> fields in a text say about its owner.</summary>
internal enum TextOwner
{
    /// <summary>The text names no API group.</summary>
    Unknown,

    /// <summary>The text names other API groups only.</summary>
    Foreign,

    /// <summary>The text names our API group, or one of our kinds without another group.</summary>
    Ours,
}
