using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using k8s.Models;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// A Kubernetes quantity such as <c>100Gi</c>, <c>500m</c> or <c>1e3</c>. It keeps its original text, but equality
/// compares the amounts, so <c>1Gi</c> equals <c>1024Mi</c>. Immutable. Source:
/// https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/.
/// </summary>
[JsonConverter(typeof(Converter))]
public sealed partial record Quantity : IComparable<Quantity>
{
    private readonly string _text;

    private Quantity(decimal value, string text) => (Value, _text) = (value, text);

    public static Quantity Zero { get; } = new(0, "0");

    /// <summary>The amount in base units, such as cores or bytes.</summary>
    public decimal Value { get; }

    public static bool TryParse(string? text, [NotNullWhen(true)] out Quantity? quantity)
    {
        quantity = null;
        if (text is null || text.Length > 64 || !Syntax().IsMatch(text))
            return false;
        try
        {
            quantity = new Quantity(new ResourceQuantity(text).ToDecimal(), text);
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

    public override int GetHashCode() => Value.GetHashCode();

    public int CompareTo(Quantity? other) => other is null ? 1 : Value.CompareTo(other.Value);

    public override string ToString() => _text;

    public static bool operator <(Quantity left, Quantity right) => left.CompareTo(right) < 0;

    public static bool operator >(Quantity left, Quantity right) => left.CompareTo(right) > 0;

    public static bool operator <=(Quantity left, Quantity right) => left.CompareTo(right) <= 0;

    public static bool operator >=(Quantity left, Quantity right) => left.CompareTo(right) >= 0;

    /// <summary>
    /// <see cref="ResourceQuantity"/> alone would accept <c>1 Gi</c> and <c>1,000</c>, which Kubernetes rejects, and
    /// compute for seconds on <c>1e9999999</c>. The exponent is therefore at most 24.
    /// </summary>
    [GeneratedRegex(@"\A[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?0*(1?[0-9]|2[0-4]))?\z")]
    private static partial Regex Syntax();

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
