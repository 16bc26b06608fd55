using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Import;

/// <summary>Derives Kubernetes names from the names of topics, principals, subjects and connectors. Pure.</summary>
internal static partial class ResourceNames
{
    private const int MaxSlugLength = 56;
    private const int HashLength = 6;

    public static bool IsValid(string name) =>
        name.Length <= NamePatterns.MaxSubdomainLength && !name.EndsWith('\n') && Subdomain().IsMatch(name);

    public static bool IsValidLabel(string name) =>
        name.Length <= NamePatterns.MaxLabelLength && !name.Contains('.') && IsValid(name);

    /// <summary>
    /// Returns a different valid resource name for each of the names. A valid name is kept. Any other name always gets
    /// a hash as its suffix, so that a later import assigns the same resource name, whichever names exist by then.
    /// </summary>
    public static Dictionary<string, string> Assign(IEnumerable<string> names)
    {
        var byValidity = names.Distinct(StringComparer.Ordinal).ToLookup(IsValid);
        var assigned = byValidity[true].ToDictionary(name => name, name => name, StringComparer.Ordinal);
        var taken = assigned.Keys.ToHashSet(StringComparer.Ordinal);
        foreach (var name in byValidity[false].Order(StringComparer.Ordinal))
        {
            var hashLength = HashLength;
            while (!taken.Add(assigned[name] = Hashed(name, hashLength)))
                hashLength++;
        }

        return assigned;
    }

    /// <summary>Returns a readable part of the name followed by its hash, such as <c>orders-v1-3fa2c1</c>.</summary>
    public static string Hashed(string name, int hashLength = HashLength)
    {
        var slug = Separators().Replace(name.ToLowerInvariant(), "-").Trim('-');
        slug = slug[..Math.Min(slug.Length, MaxSlugLength)].TrimEnd('-');
        var hash = TextHash.Of(name)[..hashLength];
        return $"{(slug.Length > 0 ? slug : "x")}-{hash}";
    }

    [GeneratedRegex(NamePatterns.Subdomain, RegexOptions.ExplicitCapture)]
    private static partial Regex Subdomain();

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex Separators();
}
