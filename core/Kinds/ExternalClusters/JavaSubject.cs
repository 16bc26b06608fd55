using System.Formats.Asn1;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>
/// The subject of a certificate as Java's <c>X500Principal.getName()</c> formats it, which is Kafka's default
/// principal. Immutable. Source: RFC 2253. <c>PrincipalDifferentialTests</c> compares the result with Kafka's.
/// </summary>
internal sealed class JavaSubject
{
    private const string CommonNameOid = "2.5.4.3";

    /// <summary>The attribute types that Java writes by name. Source: RFC 2253, section 2.3.</summary>
    private static readonly Dictionary<string, string> AttributeNames = new(StringComparer.Ordinal)
    {
        [CommonNameOid] = "CN",
        ["2.5.4.6"] = "C",
        ["2.5.4.7"] = "L",
        ["2.5.4.8"] = "ST",
        ["2.5.4.9"] = "STREET",
        ["2.5.4.10"] = "O",
        ["2.5.4.11"] = "OU",
        ["0.9.2342.19200300.100.1.1"] = "UID",
        ["0.9.2342.19200300.100.1.25"] = "DC",
    };

    /// <summary>The relative names in the order of the text, which is the reverse of the encoding.</summary>
    private readonly List<List<NameAttribute>> _parts = [];

    /// <param name="encoded">The DER encoding of the subject.</param>
    public JavaSubject(byte[] encoded)
    {
        // BER also accepts the unsorted sets that some CAs write. Java keeps their order.
        var sequence = new AsnReader(encoded, AsnEncodingRules.BER).ReadSequence();
        while (sequence.HasData)
        {
            var set = sequence.ReadSetOf();
            var attributes = new List<NameAttribute>();
            while (set.HasData)
            {
                var attribute = set.ReadSequence();
                attributes.Add(new NameAttribute(attribute.ReadObjectIdentifier(), attribute.ReadEncodedValue()));
            }

            _parts.Insert(0, attributes);
        }
    }

    /// <summary>
    /// Returns the subject as current Java versions format it, and then as Java 17 does if that differs. Java 17
    /// decodes every string type as UTF-8, and a client cannot find out which version a broker runs.
    /// </summary>
    public ImmutableArray<string> Names() =>
        [.. new[] { Format(isAlwaysUtf8: false), Format(isAlwaysUtf8: true) }.Distinct(StringComparer.Ordinal)];

    /// <summary>
    /// Returns the first common name, and then its escaped form if that differs. A mapping rule captures the escaped
    /// form, because it is applied to the formatted subject.
    /// </summary>
    public ImmutableArray<string> CommonNames()
    {
        var first = _parts.SelectMany(part => part).FirstOrDefault(attribute => attribute.Type == CommonNameOid);
        return first is not null && Decode(first.Value.Span, isAlwaysUtf8: false) is { } name
            ? [.. new[] { name, Escape(name) }.Distinct(StringComparer.Ordinal)]
            : [];
    }

    private string Format(bool isAlwaysUtf8) =>
        string.Join(
            ',',
            _parts.Select(part => string.Join('+', part.Select(attribute => Format(attribute, isAlwaysUtf8))))
        );

    /// <summary>Writes the encoding in hex for a type without a name, such as an email address.</summary>
    private static string Format(NameAttribute attribute, bool isAlwaysUtf8)
    {
        var name = AttributeNames.GetValueOrDefault(attribute.Type);
        return name is not null && Decode(attribute.Value.Span, isAlwaysUtf8) is { } text
            ? $"{name}={Escape(text)}"
            : $"{name ?? attribute.Type}=#{Convert.ToHexStringLower(attribute.Value.Span)}";
    }

    /// <returns>Null if Java does not treat the type of the value as a string.</returns>
    private static string? Decode(ReadOnlySpan<byte> value, bool isAlwaysUtf8)
    {
        var encoding = (UniversalTagNumber)value[0] switch
        {
            UniversalTagNumber.UTF8String => Encoding.UTF8,
            UniversalTagNumber.BMPString => Encoding.BigEndianUnicode,
            UniversalTagNumber.PrintableString
            or UniversalTagNumber.T61String
            or UniversalTagNumber.IA5String
            or UniversalTagNumber.GeneralString => Encoding.Latin1,
            _ => null,
        };
        if (encoding is null)
            return null;
        AsnDecoder.ReadEncodedValue(value, AsnEncodingRules.BER, out var offset, out var length, out _);
        return (isAlwaysUtf8 ? Encoding.UTF8 : encoding).GetString(value.Slice(offset, length));
    }

    private static string Escape(string value)
    {
        var firstVisible = value.AsSpan().IndexOfAnyExcept(' ', '\r');
        var lastVisible = value.AsSpan().LastIndexOfAnyExcept(' ', '\r');
        var text = new StringBuilder();
        foreach (var (index, letter) in value.Index())
        {
            if (letter == '\0')
                text.Append(@"\00");
            else if (index < firstVisible || index > lastVisible || ",=+<>#;\"\\".Contains(letter))
                text.Append('\\').Append(letter);
            else
                text.Append(letter);
        }

        return text.ToString();
    }

    /// <param name="Value">The encoded value, with its tag and its length.</param>
    private sealed record NameAttribute(string Type, ReadOnlyMemory<byte> Value);
}
