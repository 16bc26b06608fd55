using System.Buffers;
using System.Security.Cryptography;

namespace GitOpsKafka.Core.Objects;

/// <summary>
/// Writes JSON in the canonical form of RFC 8785 (JSON Canonicalization Scheme), for hashing. The form has no
/// whitespace, sorts properties by UTF-16 code units, formats numbers as ECMAScript does and uses the shortest string
/// escapes. Thread-safe. Source: https://www.rfc-editor.org/rfc/rfc8785.
/// </summary>
public static class CanonicalJson
{
    private static readonly SearchValues<char> CharactersToEscape = SearchValues.Create([
        .. Enumerable.Range(0, ' ').Select(code => (char)code),
        '"',
        '\\',
    ]);

    /// <summary>Returns the SHA-256 of the canonical form as 64 lowercase hexadecimal digits.</summary>
    public static string Hash(JsonElement json) => Convert.ToHexStringLower(SHA256.HashData(Write(json)));

    /// <summary>Returns the canonical form as UTF-8.</summary>
    /// <exception cref="NotSupportedException">A number is outside the range of a double.</exception>
    public static byte[] Write(JsonElement json)
    {
        var output = new ArrayBufferWriter<byte>(1024);
        Write(json, output);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>
    /// Returns whether the canonical form preserves the number exactly as it is written. It does not preserve
    /// <c>0.50</c>, or 9223372036854775807, which has the same canonical form as the adjacent integers.
    /// </summary>
    public static bool IsCanonicalNumber(JsonElement number)
    {
        var text = number.GetRawText();
        var isInteger = text.All(c => char.IsAsciiDigit(c) || c == '-');
        var isExact = isInteger
            ? number.TryGetInt64(out var integer) && integer is > -(1L << 53) and < 1L << 53
            : double.IsFinite(number.GetDouble());
        return isExact && FormatNumber(number) == text;
    }

    private static void Write(JsonElement json, ArrayBufferWriter<byte> output)
    {
        switch (json.ValueKind)
        {
            case JsonValueKind.Object:
                WriteObject(json, output);
                break;
            case JsonValueKind.Array:
                WriteArray(json, output);
                break;
            case JsonValueKind.String:
                WriteString(json.GetString()!, output);
                break;
            case JsonValueKind.Number:
                WriteText(FormatNumber(json), output);
                break;
            case JsonValueKind.True or JsonValueKind.False:
                WriteText(json.GetRawText(), output);
                break;
            default:
                WriteText("null", output);
                break;
        }
    }

    private static void WriteObject(JsonElement json, ArrayBufferWriter<byte> output)
    {
        // Read each name once, because JsonProperty.Name allocates a new string on every access.
        var properties = json.EnumerateObject().Select(static property => (property.Name, property.Value)).ToArray();
        Array.Sort(properties, static (left, right) => string.CompareOrdinal(left.Name, right.Name));
        output.Write("{"u8);
        for (var i = 0; i < properties.Length; i++)
        {
            if (i > 0)
                output.Write(","u8);
            WriteString(properties[i].Name, output);
            output.Write(":"u8);
            Write(properties[i].Value, output);
        }

        output.Write("}"u8);
    }

    private static void WriteArray(JsonElement json, ArrayBufferWriter<byte> output)
    {
        output.Write("["u8);
        var isFirst = true;
        foreach (var item in json.EnumerateArray())
        {
            if (!isFirst)
                output.Write(","u8);
            isFirst = false;
            Write(item, output);
        }

        output.Write("]"u8);
    }

    private static void WriteString(string value, ArrayBufferWriter<byte> output)
    {
        output.Write("\""u8);
        WriteText(value.AsSpan().ContainsAny(CharactersToEscape) ? Escape(value) : value, output);
        output.Write("\""u8);
    }

    private static string Escape(string value)
    {
        var text = new StringBuilder(value.Length + 8);
        foreach (var c in value)
        {
            _ = c switch
            {
                '"' => text.Append("\\\""),
                '\\' => text.Append("\\\\"),
                '\b' => text.Append("\\b"),
                '\f' => text.Append("\\f"),
                '\n' => text.Append("\\n"),
                '\r' => text.Append("\\r"),
                '\t' => text.Append("\\t"),
                < ' ' => text.Append("\\u").Append(((int)c).ToString("x4", CultureInfo.InvariantCulture)),
                _ => text.Append(c),
            };
        }

        return text.ToString();
    }

    private static void WriteText(string text, ArrayBufferWriter<byte> output) => Encoding.UTF8.GetBytes(text, output);

    /// <summary>
    /// Formats a number as ECMAScript's Number::toString does. Source:
    /// https://tc39.es/ecma262/#sec-numeric-types-number-tostring.
    /// </summary>
    private static string FormatNumber(JsonElement json)
    {
        if (json.TryGetInt64(out var integer) && integer is >= -(1L << 53) and <= 1L << 53)
            return integer.ToString(CultureInfo.InvariantCulture);
        var value = json.GetDouble();
        if (!double.IsFinite(value))
            throw new NotSupportedException($"{json.GetRawText()} is outside the range of a double");
        if (value == 0)
            return "0";
        var shortest = Math.Abs(value).ToString("R", CultureInfo.InvariantCulture);
        var digits = new string([.. shortest.TakeWhile(c => c is not 'E').Where(char.IsAsciiDigit)])
            .TrimStart('0')
            .TrimEnd('0');
        // Use only the shortest digits. With more, 1e-6, which no double represents exactly, would become 9.9…e-7.
        var scientific = Math.Abs(value).ToString($"E{digits.Length - 1}", CultureInfo.InvariantCulture);
        var exponent =
            int.Parse(
                scientific.AsSpan(scientific.IndexOf('E') + 1),
                NumberStyles.AllowLeadingSign,
                CultureInfo.InvariantCulture
            ) + 1;
        return (value < 0 ? "-" : "") + FormatDigits(digits, exponent);
    }

    /// <summary>Places the decimal point, or uses exponent notation for very large and very small numbers.</summary>
    /// <param name="digits">The shortest digits that round-trip to the number.</param>
    /// <param name="point">The number of digits before the decimal point.</param>
    private static string FormatDigits(string digits, int point) =>
        point switch
        {
            > 21 or <= -6 =>
                $"{digits[0]}{(digits.Length > 1 ? "." + digits[1..] : "")}e{(point > 0 ? "+" : "-")}{Math.Abs(point - 1)}",
            > 0 when digits.Length <= point => digits + new string('0', point - digits.Length),
            > 0 => $"{digits[..point]}.{digits[point..]}",
            _ => "0." + new string('0', -point) + digits,
        };
}
