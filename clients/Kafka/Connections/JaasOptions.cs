using System.Text.RegularExpressions;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Parses the value of <c>sasl.jaas.config</c>, which has the form <c>MODULE FLAG NAME=VALUE ...;</c>. Pure. Source:
/// <c>JaasConfig</c> in Kafka's package <c>org.apache.kafka.common.security</c>.
/// </summary>
internal static partial class JaasOptions
{
    private const string Word = """(?>"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^\s=;"']+)""";

    /// <summary>Returns the options of the login module.</summary>
    /// <exception cref="ConnectionException">The text is malformed.</exception>
    public static Dictionary<string, string> Parse(string text)
    {
        var entry = Entry().Match(text);
        if (!entry.Success)
        {
            // The text contains a password, so the message does not quote it.
            throw PropertyValues.Invalid(
                "sasl.jaas.config is malformed; use the form MODULE required NAME=\"VALUE\" ...;"
            );
        }

        var options = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in entry.Groups["name"].Captures.Zip(entry.Groups["value"].Captures))
            options[Unquote(name.Value)] = Unquote(value.Value);
        return options;
    }

    private static string Unquote(string word) =>
        word[0] is '"' or '\'' ? Escape().Replace(word[1..^1], match => Unescape(match.Value[1..])) : word;

    /// <summary>Resolves an escape sequence as <c>java.io.StreamTokenizer</c> does.</summary>
    private static string Unescape(string sequence) =>
        sequence switch
        {
            [>= '0' and <= '7', ..] => $"{(char)Convert.ToInt32(sequence, 8)}",
            "a" => "\a",
            "b" => "\b",
            "f" => "\f",
            "n" => "\n",
            "r" => "\r",
            "t" => "\t",
            "v" => "\v",
            _ => sequence,
        };

    [GeneratedRegex(
        $@"\A\s*[\w.$]+\s+(?i:required|requisite|sufficient|optional)(?>\s*(?<name>{Word})\s*=\s*(?<value>{Word}))*\s*;?\s*\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Entry();

    [GeneratedRegex(@"\\(?:[0-3][0-7]{2}|[0-7]{1,2}|.)")]
    private static partial Regex Escape();
}
