using System.Text.RegularExpressions;
using Semver;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>
/// A range of semantic versions in the syntax of Flux, Argo CD and Helm (https://github.com/Masterminds/semver). The
/// Semver package parses and orders the versions. Its own ranges follow npm, which has no commas and no <c>!=</c>, and
/// selects other prereleases. Immutable.
/// </summary>
public sealed partial class TagRange
{
    public const string Hint = "must be a version range such as 1.x, ~1.4.2 or \">=1.0.0 <2.0.0\"";

    private const int AllParts = 3;

    private readonly List<List<Constraint>> _alternatives;

    private TagRange(List<List<Constraint>> alternatives) => _alternatives = alternatives;

    /// <returns>Null if the text is not a range.</returns>
    public static TagRange? TryParse(string text)
    {
        var alternatives = new List<List<Constraint>>();
        foreach (var alternative in text.Split("||"))
        {
            var expanded = HyphenRange().Replace(alternative.Trim(), ">=${from} <=${to}");
            var matches = ConstraintPattern().Matches(expanded);
            var constraints = matches.Select(ParseConstraint).OfType<Constraint>().ToList();
            var isComplete = matches.Count > 0 && matches.Sum(match => match.Length) == expanded.Length;
            if (!isComplete || constraints.Count < matches.Count)
                return null;
            alternatives.Add(constraints);
        }

        return new TagRange(alternatives);
    }

    /// <summary>Compares the versions of two tags. Returns null unless both tags are versions.</summary>
    public static int? Compare(string? tag, string? other) =>
        VersionOf(tag) is { } left && VersionOf(other) is { } right ? left.ComparePrecedenceTo(right) : null;

    /// <summary>Returns whether the tag is in the range. A prerelease needs an alternative that names one.</summary>
    public bool Contains(string tag) =>
        VersionOf(tag) is { } version
        && _alternatives.Exists(constraints =>
            (!version.IsPrerelease || constraints.Exists(constraint => constraint.Bound.IsPrerelease))
            && constraints.TrueForAll(constraint => constraint.Allows(version))
        );

    /// <summary>Returns the tag with the highest version in the range, or null if there is none.</summary>
    public string? FindHighest(IEnumerable<string> tags) =>
        tags.Where(Contains)
            .OrderBy(VersionOf, Comparer<SemVersion?>.Create(SemVersion.ComparePrecedence))
            // Build metadata has no precedence. The length puts build 10 after build 9.
            .ThenBy(tag => tag.Length)
            .ThenBy(tag => tag, StringComparer.Ordinal)
            .LastOrDefault();

    /// <summary>As in Flux, a version has all three numbers, which excludes floating tags such as v1.</summary>
    private static SemVersion? VersionOf(string? tag) =>
        SemVersion.TryParse(tag, SemVersionStyles.AllowLowerV, out var version) ? version : null;

    private static Constraint? ParseConstraint(Match match)
    {
        var parts = match.Groups["numbers"].Value.Split('.').TakeWhile(part => char.IsAsciiDigit(part[0])).ToList();
        var padded = string.Join('.', parts.Concat(Enumerable.Repeat("0", AllParts - parts.Count)));
        return VersionOf(padded + match.Groups["suffix"].Value) is { } bound
            ? new Constraint(match.Groups["operator"].Value, bound, parts.Count)
            : null;
    }

    [GeneratedRegex(@"(?<from>[^\s,]+)\s+-\s+(?<to>[^\s,]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex HyphenRange();

    [GeneratedRegex(
        @"\G(?<operator>[<>!]=|=[<>]|~>|[=<>~^])?\s*v?(?<numbers>([0-9]+|[xX*])(\.([0-9]+|[xX*])){0,2})"
            + @"(?<suffix>[-+][-+.0-9A-Za-z]+)?(\z|\s*,\s*(?=\S)|\s+)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex ConstraintPattern();

    /// <param name="Bound">The version, with 0 for each number that is omitted or a wildcard.</param>
    /// <param name="Parts">How many numbers are given, 0 to 3.</param>
    private sealed record Constraint(string Operator, SemVersion Bound, int Parts)
    {
        public bool Allows(SemVersion version)
        {
            var order = version.ComparePrecedenceTo(Bound);
            var isMatch = Parts == AllParts ? order == 0 : HasPrefix(version, Parts);
            return Operator switch
            {
                "!=" => !isMatch,
                ">" => order > 0 && !isMatch,
                ">=" or "=>" => order >= 0,
                "<" => order < 0,
                "<=" or "=<" => order < 0 || isMatch,
                "~" or "~>" => order >= 0 && HasPrefix(version, Math.Min(Parts, 2)),
                "^" => order >= 0 && HasPrefix(version, Math.Min(Parts, PartsToFirstNonzero())),
                _ => order >= 0 && isMatch,
            };
        }

        private int PartsToFirstNonzero()
        {
            if (!Bound.Major.IsZero)
                return 1;
            return Bound.Minor.IsZero ? AllParts : 2;
        }

        private bool HasPrefix(SemVersion version, int length) =>
            (length < 1 || version.Major == Bound.Major)
            && (length < 2 || version.Minor == Bound.Minor)
            && (length < AllParts || version.Patch == Bound.Patch);
    }
}
