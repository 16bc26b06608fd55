using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// A regular expression that a string must match. Thread-safe. Use only syntax that .NET and Go's RE2 interpret the
/// same way: no lookaround, and <c>[0-9]</c> instead of <c>\d</c>, which matches Unicode digits in .NET.
/// </summary>
/// <param name="expression">The anchored expression, as it appears in the CRD.</param>
/// <param name="hint">A description of the allowed values, or null to show the expression.</param>
public sealed class TextPattern(string expression, string? hint)
{
    /// <summary>An automaton takes up to several MiB, so all fields share it, and it is built on first use.</summary>
    private static readonly ConcurrentDictionary<string, Regex> Compiled = new(StringComparer.Ordinal);

    private Regex? _regex;

    public string Expression { get; } = expression;

    public string Hint { get; } = hint ?? $"must match {expression}";

    public bool IsMatch(ReadOnlySpan<char> text) => (_regex ??= Compiled.GetOrAdd(Expression, Compile)).IsMatch(text);

    /// <summary>
    /// Without backtracking, matching takes linear time for any input. <c>$</c> is replaced, because in .NET it also
    /// matches before a final line break, and in RE2 it does not.
    /// </summary>
    private static Regex Compile(string expression) =>
        new(
            expression.EndsWith('$') ? expression[..^1] + @"\z" : expression,
            RegexOptions.NonBacktracking | RegexOptions.CultureInvariant
        );
}
