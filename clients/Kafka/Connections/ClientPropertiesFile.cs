using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Reads the properties file of a Java client or of a librdkafka client. Thread-safe. Source: the documentation of
/// <c>java.util.Properties.load</c>.
/// </summary>
public static partial class ClientPropertiesFile
{
    private static readonly char[] Blanks = [' ', '\t', '\f'];

    /// <summary>Only librdkafka has these properties, and in its files a backslash is an ordinary character.</summary>
    private static readonly string[] LiteralKeys =
    [
        "sasl.username",
        "sasl.password",
        "sasl.oauthbearer.client.secret",
        "ssl.ca.location",
        "ssl.certificate.location",
        "ssl.key.location",
        "https.ca.location",
    ];

    /// <exception cref="ConnectionException">The file is unreadable or malformed.</exception>
    public static IReadOnlyDictionary<string, string> Read(string path)
    {
        var bytes = ConnectionFiles.Read(path, "the client properties file");
        if (bytes is [0xFF, 0xFE, ..])
            return Parse(Encoding.Unicode.GetString(bytes), path);
        return Parse((Utf8.IsValid(bytes) ? Encoding.UTF8 : Encoding.Latin1).GetString(bytes), path);
    }

    /// <param name="source">The name of the file, for error messages.</param>
    /// <exception cref="ConnectionException">The text has a malformed Unicode escape.</exception>
    public static IReadOnlyDictionary<string, string> Parse(string text, string source)
    {
        var properties = new Dictionary<string, string>(StringComparer.Ordinal);
        var lines = text.TrimStart('\uFEFF').Split(["\r\n", "\r", "\n"], StringSplitOptions.None);
        for (var index = 0; index < lines.Length; index++)
        {
            var place = $"{source}:{index + 1}";
            var line = lines[index].TrimStart(Blanks);
            if (line is "" or ['#' or '!', ..])
                continue;
            if (Split(line) is var (name, literal) && LiteralKeys.Contains(name, StringComparer.Ordinal))
            {
                properties[name] = literal;
                continue;
            }

            while ((line.Length - line.TrimEnd('\\').Length) % 2 == 1)
                line = line[..^1] + (++index < lines.Length ? lines[index].TrimStart(Blanks) : "");
            var (key, value) = Split(line);
            properties[Unescape(key, place)] = Unescape(value, place);
        }

        return properties;
    }

    private static (string Key, string Value) Split(string line)
    {
        var end = 0;
        while (end < line.Length && line[end] is not ('=' or ':' or ' ' or '\t' or '\f'))
            end += line[end] == '\\' ? 2 : 1;
        end = Math.Min(end, line.Length);
        var rest = line[end..].TrimStart(Blanks);
        return (line[..end], rest is ['=' or ':', ..] ? rest[1..].TrimStart(Blanks) : rest);
    }

    private static string Unescape(string text, string place) =>
        Escape()
            .Replace(text, match => match.Value[1] switch
                {
                    't' => "\t",
                    'n' => "\n",
                    'r' => "\r",
                    'f' => "\f",
                    'u' => ParseCodeUnit(match.ValueSpan[2..], place).ToString(),
                    _ => match.Value[1..],
                });

    private static char ParseCodeUnit(ReadOnlySpan<char> digits, string place) =>
        digits.Length >= 4
        && ushort.TryParse(digits[..4], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var code)
            ? (char)code
            : throw new ConnectionException(
                ConnectionFailure.InvalidConnection,
                $@"{place}: \u must be followed by four hexadecimal digits; write a backslash as \\"
            );

    [GeneratedRegex(@"\\(?:u.{0,4}|.)")]
    private static partial Regex Escape();
}
