using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>
/// Builds a string from a regular expression of a CRD: literals, classes, groups, alternatives and quantifiers. The
/// caller must check the result, because other syntax produces a string that does not match.
/// </summary>
internal sealed partial class PatternSampler
{
    private const string Alphabet = "abcd1234ABCD-._/:@ ";

    private readonly string _pattern;
    private readonly int _variant;
    private int _position;

    private PatternSampler(string pattern, int variant)
    {
        _pattern = pattern;
        _variant = variant;
    }

    /// <param name="variant">Selects the characters, the alternatives and the length of repetitions.</param>
    public static string Sample(string pattern, int variant) => new PatternSampler(pattern, variant).Alternatives();

    private string Alternatives()
    {
        List<string> alternatives = [Sequence()];
        while (_position < _pattern.Length && _pattern[_position++] == '|')
            alternatives.Add(Sequence());
        return alternatives[_variant % alternatives.Count];
    }

    private string Sequence()
    {
        var text = new StringBuilder();
        while (_position < _pattern.Length && _pattern[_position] is not ('|' or ')'))
        {
            var atom = Atom();
            text.Insert(text.Length, atom, Repetitions());
        }

        return text.ToString();
    }

    private string Atom()
    {
        var token = Token().Match(_pattern, _position).Value;
        _position += token.Length;
        if (token is "(" or "(?:")
            return Alternatives();
        if (token is "^" or "$")
            return "";
        var matching = Alphabet.Where(character => Regex.IsMatch($"{character}", token)).ToList();
        return $"{(matching.Count == 0 ? token.TrimEnd(']')[^1] : matching[_variant % matching.Count])}";
    }

    private int Repetitions()
    {
        var quantifier = Quantifier().Match(_pattern, _position);
        _position += quantifier.Length;
        if (quantifier.Groups["min"].Success)
            return Math.Max(1, int.Parse(quantifier.Groups["min"].Value));
        return quantifier.Value is "*" or "+" ? 1 + _variant : 1;
    }

    [GeneratedRegex(@"\G(?:\((?:\?:)?|\[(?:\\.|[^\]])+\]|\\.|.)")]
    private static partial Regex Token();

    [GeneratedRegex(@"\G(?:[*+?]|\{(?<min>[0-9]+)(?:,[0-9]*)?\})")]
    private static partial Regex Quantifier();
}
