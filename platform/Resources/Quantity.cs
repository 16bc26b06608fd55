using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Platform.Resources;

/// <summary>
/// A Kubernetes quantity such as <c>100Gi</c>, <c>500m</c> or <c>1e3</c>. It keeps its original text, but equality
/// compares the amounts, so <c>1Gi</c> equals <c>1024Mi</c>. Immutable. Source:
/// https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/.
/// </summary>
[JsonConverter(typeof(Converter))]
public sealed class Quantity : IEquatable<Quantity>, IComparable<Quantity>
{
    private static readonly Dictionary<string, decimal> Suffixes = new(StringComparer.Ordinal)
    {
        ["n"] = 1e-9m,
        ["u"] = 1e-6m,
        ["m"] = 1e-3m,
        [""] = 1,
        ["k"] = 1e3m,
        ["M"] = 1e6m,
        ["G"] = 1e9m,
        ["T"] = 1e12m,
        ["P"] = 1e15m,
        ["E"] = 1e18m,
        ["Ki"] = 1L << 10,
        ["Mi"] = 1L << 20,
        ["Gi"] = 1L << 30,
        ["Ti"] = 1L << 40,
        ["Pi"] = 1L << 50,
        ["Ei"] = 1L << 60,
    };

    private readonly string _text;

    private Quantity(decimal value, string text) => (Value, _text) = (value, text);

    public static Quantity Zero { get; } = new(0, "0");

    /// <summary>The amount in base units, such as cores or bytes.</summary>
    public decimal Value { get; }

    public static bool TryParse(string? text, [NotNullWhen(true)] out Quantity? quantity)
    {
        quantity = null;
        if (string.IsNullOrEmpty(text) || text.Length > 64)
            return false;
        var digits =
            text.AsSpan().IndexOfAnyExceptInRange('0', '9') is var end && end < 0 ? text.Length : NumberLength(text);
        var suffix = text[digits..];
        var scale = Suffixes.TryGetValue(suffix, out var suffixFactor) ? suffixFactor : ParseExponent(suffix);
        if (
            scale is not { } factor
            || !decimal.TryParse(
                text.AsSpan(0, digits),
                NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var number
            )
        )
            return false;
        try
        {
            quantity = new Quantity(number * factor, text);
            return true;
        }
        catch (OverflowException)
        {
            return false;
        }
    }

    /// <summary>Parses a quantity.</summary>
    /// <exception cref="FormatException">The text is not a valid quantity.</exception>
    public static Quantity Parse(string text) =>
        TryParse(text, out var quantity)
            ? quantity
            : throw new FormatException($"\"{text}\" is not a quantity such as 500m or 100Gi");

    public bool Equals(Quantity? other) => other is not null && Value == other.Value;

    public override bool Equals(object? obj) => Equals(obj as Quantity);

    public override int GetHashCode() => Value.GetHashCode();

    public int CompareTo(Quantity? other) => other is null ? 1 : Value.CompareTo(other.Value);

    public override string ToString() => _text;

    public static bool operator ==(Quantity? left, Quantity? right) =>
        left is null ? right is null : left.Equals(right);

    public static bool operator !=(Quantity? left, Quantity? right) => !(left == right);

    public static bool operator <(Quantity left, Quantity right) => left.CompareTo(right) < 0;

    public static bool operator >(Quantity left, Quantity right) => left.CompareTo(right) > 0;

    public static bool operator <=(Quantity left, Quantity right) => left.CompareTo(right) <= 0;

    public static bool operator >=(Quantity left, Quantity right) => left.CompareTo(right) >= 0;

    private static int NumberLength(string text)
    {
        var length = text[0] is '+' or '-' ? 1 : 0;
        while (length < text.Length && (char.IsAsciiDigit(text[length]) || text[length] == '.'))
            length++;
        return length;
    }

    private static decimal? ParseExponent(string suffix) =>
        suffix.Length > 1
        && suffix[0] is 'e' or 'E'
        && int.TryParse(suffix.AsSpan(1), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var power)
        && Math.Abs(power) <= 24
            ? (decimal)Math.Pow(10, power)
            : null;

    internal sealed class Converter : JsonConverter<Quantity>
    {
        public override Quantity Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            var text =
                reader.TokenType == JsonTokenType.String
                    ? reader.GetString()!
                    : JsonElement.ParseValue(ref reader).GetRawText();
            return TryParse(text, out var quantity)
                ? quantity
                : throw new JsonException($"\"{text}\" is not a quantity such as 500m or 100Gi");
        }

        public override void Write(Utf8JsonWriter writer, Quantity value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value._text);
    }
}
