using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// A label selector in text form, such as <c>a=b,c!=d,e,!f,g in (h,i),j notin (k)</c>. Immutable. Source:
/// https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors.
/// </summary>
internal sealed partial class LabelSelector(IReadOnlyList<Func<KubeObject, bool>> terms)
{
    /// <param name="text">Null or empty selects everything.</param>
    public static LabelSelector Parse(string? text) => new([.. SplitTerms(text ?? "").Select(ParseTerm)]);

    public bool Matches(KubeObject candidate) => terms.All(term => term(candidate));

    private static IEnumerable<string> SplitTerms(string text) =>
        TermSeparator().Split(text).Select(term => term.Trim()).Where(term => term.Length > 0);

    /// <summary>Matches a comma outside the parentheses of a set.</summary>
    [GeneratedRegex(@",(?![^(]*\))")]
    private static partial Regex TermSeparator();

    private static Func<KubeObject, bool> ParseTerm(string term)
    {
        if (term.EndsWith(')'))
            return ParseSetTerm(term);
        if (term.Split("!=") is [var excludedKey, var excludedValue])
            return candidate => candidate.Label(excludedKey.Trim()) != excludedValue.Trim();
        if (term.Split('=', StringSplitOptions.RemoveEmptyEntries) is [var name, var value])
            return candidate => candidate.Label(name.Trim()) == value.Trim();
        if (term[0] == '!')
            return candidate => candidate.Label(term[1..].Trim()) is null;
        return candidate =>
            candidate.Label(term.TrimEnd('=')) is { } actual && (!term.EndsWith('=') || actual.Length == 0);
    }

    private static Func<KubeObject, bool> ParseSetTerm(string term)
    {
        var open = term.IndexOf('(');
        var words = term[..open].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words is not [var name, ("in" or "notin") and var setOperator])
            throw ApiErrors.BadRequest($"unable to parse requirement: {term}");
        var values = term[(open + 1)..^1]
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .ToHashSet(StringComparer.Ordinal);
        return candidate => (candidate.Label(name) is { } actual && values.Contains(actual)) == (setOperator == "in");
    }
}
