using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Resolves plain (unquoted) scalars to the JSON values that kubectl sends. kubectl follows YAML 1.1, so <c>yes</c> is
/// true, <c>0440</c> is octal and <c>6.048e+08</c> is the integer 604800000.
/// Source: <c>resolve.go</c> of https://github.com/go-yaml/yaml/tree/v2.
/// </summary>
internal static partial class YamlScalars
{
    /// <summary>Returns the kind and the JSON text, or null for infinity and NaN, which JSON cannot hold.</summary>
    public static (ScalarKind Kind, string Text)? Resolve(string plain) =>
        plain switch
        {
            "" or "~" or "null" or "Null" or "NULL" => (ScalarKind.Null, "null"),
            "true" or "True" or "TRUE" or "y" or "Y" or "yes" or "Yes" or "YES" or "on" or "On" or "ON" => (
                ScalarKind.Boolean,
                "true"
            ),
            "false" or "False" or "FALSE" or "n" or "N" or "no" or "No" or "NO" or "off" or "Off" or "OFF" => (
                ScalarKind.Boolean,
                "false"
            ),
            _ when plain[0] is not ((>= '0' and <= '9') or '+' or '-' or '.') => (ScalarKind.Text, plain),
            _ when NotFinite().IsMatch(plain) => null,
            _ => ParseNumber(plain) ?? (ScalarKind.Text, plain),
        };

    /// <summary>Returns the number, or null if the text is not a number within the range of a double.</summary>
    public static (ScalarKind Kind, string Text)? ParseNumber(string plain)
    {
        if (plain[0] == '.' && !Fraction().IsMatch(plain))
            return null;
        var digits = plain.Replace("_", "", StringComparison.Ordinal);
        if (ParseInteger(digits) is { } integer)
        {
            var text = integer.ToString(CultureInfo.InvariantCulture);
            return integer <= long.MaxValue ? (ScalarKind.Integer, text) : ParseDouble(text);
        }

        return Float().IsMatch(digits) ? ParseDouble(digits) : null;
    }

    /// <summary>Parses as Go's <c>ParseInt</c> and <c>ParseUint</c> do with base 0: at most 64 bits.</summary>
    private static Int128? ParseInteger(string text)
    {
        var isSigned = text[0] is '+' or '-';
        var digits = text.AsSpan(isSigned ? 1 : 0);
        var (radix, prefix) = digits switch
        {
            ['0', 'x' or 'X', ..] => (16, 2),
            ['0', 'o' or 'O', ..] => (8, 2),
            ['0', 'b' or 'B', ..] => (2, 2),
            ['0', ..] => (8, 0),
            _ => (10, 0),
        };
        if (digits.Length == prefix)
            return null;
        Int128 value = 0;
        foreach (var character in digits[prefix..])
        {
            if (!char.IsAsciiHexDigit(character))
                return null;
            var digit = char.IsAsciiDigit(character) ? character - '0' : char.ToLowerInvariant(character) - 'a' + 10;
            value = (value * radix) + digit;
            if (digit >= radix || value > ulong.MaxValue)
                return null;
        }

        value = text[0] == '-' ? -value : value;
        return isSigned && (value < long.MinValue || value > long.MaxValue) ? null : value;
    }

    /// <summary>Go prints a double as ECMAScript does, so a whole number becomes an integer.</summary>
    private static (ScalarKind Kind, string Text)? ParseDouble(string text)
    {
        var value = double.Parse(text, CultureInfo.InvariantCulture);
        if (!double.IsFinite(value))
            return null;
        var json = JsonElement.Parse(value.ToString("R", CultureInfo.InvariantCulture));
        var printed = Encoding.UTF8.GetString(CanonicalJson.Write(json));
        var isInteger = long.TryParse(printed, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _);
        return (isInteger ? ScalarKind.Integer : ScalarKind.Float, printed);
    }

    [GeneratedRegex(@"^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))\z", RegexOptions.ExplicitCapture)]
    private static partial Regex NotFinite();

    [GeneratedRegex(@"^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?\z", RegexOptions.ExplicitCapture)]
    private static partial Regex Float();

    /// <summary>After a leading point, an underscore is allowed only between digits.</summary>
    [GeneratedRegex(@"^\.[0-9]+(_[0-9]+)*([eE][-+]?[0-9]+(_[0-9]+)*)?\z", RegexOptions.ExplicitCapture)]
    private static partial Regex Fraction();
}
