using CsCheck;
using GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class AvroTests
{
    /// <summary>Schema templates in which <c>@</c> is a placeholder for another schema.</summary>
    private static readonly string[] Templates =
    [
        """{"type":"record","name":"A","namespace":"n","aliases":["B"],"fields":[{"name":"a","type":@},{"name":"b","type":@,"default":null}]}""",
        """{"type":"record","name":"B","fields":[{"name":"a","aliases":["b"],"type":@}]}""",
        """{"type":"enum","name":"E","symbols":["X","Y",@]}""",
        """{"type":"fixed","name":"F","size":@}""",
        """{"type":"array","items":@}""",
        """{"type":"map","values":@}""",
        """{"type":@}""",
        "[@,@]",
        "\"n.A\"",
        "\"B\"",
        "\"int\"",
        "\"string\"",
        "\"null\"",
        "4",
        "null",
        "{}",
        "[]",
        """{"type":"record","fields":@}""",
        "\"\\ud800\"",
        "x",
    ];

    private static readonly Gen<string> Texts = Gen.Int[0, Templates.Length - 1]
        .List[0, 12]
        .Select(numbers =>
            numbers
                .Aggregate("@", (text, number) => FillFirstPlaceholder(text, Templates[number]))
                .Replace("@", "\"long\"", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("\"int\"", "2147483648", false)]
    [InlineData("\"long\"", "2147483648", true)]
    [InlineData("\"long\"", "1.5", false)]
    [InlineData("\"double\"", "\"NaN\"", true)]
    [InlineData("\"double\"", "\"none\"", false)]
    [InlineData("\"boolean\"", "\"false\"", false)]
    [InlineData("\"string\"", "null", false)]
    [InlineData("""["string","null"]""", "null", true)]
    [InlineData("""["null","long"]""", "\"null\"", false)]
    [InlineData("""{"type":"array","items":"int"}""", "[1]", true)]
    [InlineData("""{"type":"array","items":"int"}""", "{}", false)]
    [InlineData("""{"type":"map","values":"int"}""", """{"a":"b"}""", false)]
    [InlineData("""{"type":"record","name":"Line","fields":[{"name":"id","type":"int"}]}""", "{}", false)]
    [InlineData("""{"type":"record","name":"Line","fields":[{"name":"id","type":"int","default":1}]}""", "{}", true)]
    [InlineData("""{"type":"enum","name":"State","symbols":["NEW"]}""", "\"OLD\"", true)]
    [InlineData("""{"type":"enum","name":"State","symbols":["NEW"]}""", "0", false)]
    [InlineData("\"shop.Address\"", "{}", true)]
    public void Default_must_match_its_type(string type, string value, bool isValid)
    {
        var schema = AvroReader.Read(Order($$"""{"name":"total","type":{{type}},"default":{{value}} }"""));

        Assert.Equal(isValid, schema.InvalidDefaults.IsEmpty);
    }

    [Fact]
    public void Check_of_a_default_gives_up_on_an_exponential_union()
    {
        var branches = string.Join(',', Enumerable.Repeat("\"Order\"", 2000));
        var field = $$"""{"name":"f","type":[{{branches}}],"default":{"f":{"f":{"f":1 } } } }""";

        Assert.Empty(AvroReader.Read(Order(field)).InvalidDefaults);
    }

    [Theory]
    [InlineData("\"Strin\"", "undefined name \"Strin\"")]
    [InlineData("{}", "has no type")]
    [InlineData("4", "must be a name, a list or an object")]
    [InlineData("{\"type\":\"array\"}", "is of type array and has no items")]
    [InlineData("{\"type\":\"map\"}", "is of type map and has no values")]
    [InlineData("{\"type\":\"record\",\"name\":\"Order\"}", "\"Order\": has no fields")]
    [InlineData(
        "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"type\":\"int\"}]}",
        "\"Order\": has a field whose name is missing or invalid; use letters, digits and underscores"
    )]
    [InlineData("{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"id\"}]}", "\"Order.id\": has no type")]
    [InlineData(
        "{\"type\":\"record\",\"name\":\"my-order\",\"fields\":[]}",
        "has a type whose name is missing or invalid; use letters, digits and underscores"
    )]
    [InlineData(
        "{\"type\":\"record\",\"name\":\"2nd\",\"fields\":[]}",
        "has a type whose name is missing or invalid; use letters, digits and underscores"
    )]
    [InlineData("{\"type\":\"enum\",\"name\":\"State\"}", "\"State\": has no symbols")]
    [InlineData(
        """{"type":"enum","name":"State","symbols":["NEW"],"default":"OLD"}""",
        "\"State\": has a default that is not one of its symbols"
    )]
    [InlineData("{\"type\":\"fixed\",\"name\":\"Hash\"}", "\"Hash\": has no size")]
    [InlineData(
        "[{\"type\":\"fixed\",\"name\":\"Hash\",\"size\":16},{\"type\":\"fixed\",\"name\":\"Hash\",\"size\":32}]",
        "defines \"Hash\" more than once"
    )]
    [InlineData(
        "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"id\",\"type\":\"int\"},{\"name\":\"id\",\"type\":\"int\"}]}",
        "\"Order\": has field \"id\" more than once"
    )]
    [InlineData("\"\\ud800\"", "is not valid Unicode text")]
    public void Invalid_schema_reports_its_problem(string text, string problem)
    {
        var schema = AvroReader.Read(text);

        Assert.Equal([problem], schema.Problems.Concat(schema.UndefinedNames).Concat(schema.InvalidDefaults));
    }

    [Theory]
    [InlineData("""{"name":"next","type":["null","Order"]}""")]
    [InlineData("""{"name":"next","type":["null","com.example.Order"]}""")]
    [InlineData("""{"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}}""")]
    [InlineData(
        """{"name":"lines","type":{"type":"array","items":{"type":"record","name":"Line","fields":[]}}},{"name":"first","type":"Line"}"""
    )]
    [InlineData(
        """{"name":"lines","type":{"type":"array","items":{"type":"record","name":"Line","fields":[]}}},{"name":"first","type":"com.example.Line"}"""
    )]
    [InlineData("""/* as in Java */ {"name":"größe","type":"int"}""")]
    public void Valid_schema_reports_no_problems(string fields)
    {
        var schema = AvroReader.Read(Order(fields));

        Assert.Empty(schema.Problems.Concat(schema.UndefinedNames));
    }

    [Theory]
    [InlineData("\"int\"", "\"long\"", null)]
    [InlineData("\"int\"", "\"float\"", null)]
    [InlineData("\"int\"", "\"double\"", null)]
    [InlineData("\"long\"", "\"float\"", null)]
    [InlineData("\"long\"", "\"double\"", null)]
    [InlineData("\"float\"", "\"double\"", null)]
    [InlineData("\"long\"", "\"int\"", "\"Order.x\" is written as \"long\" but read as \"int\"")]
    [InlineData("\"string\"", "\"bytes\"", null)]
    [InlineData("\"bytes\"", "\"string\"", null)]
    [InlineData("\"int\"", "[\"null\",\"int\"]", null)]
    [InlineData("[\"null\",\"int\"]", "\"int\"", "\"Order.x\" is written as \"null\" but read as \"int\"")]
    [InlineData(
        "\"string\"",
        "[\"null\",\"int\"]",
        "\"Order.x\" is written as \"string\", which is not in the reader's union"
    )]
    [InlineData("{\"type\":\"array\",\"items\":\"int\"}", "{\"type\":\"array\",\"items\":\"long\"}", null)]
    [InlineData(
        "{\"type\":\"array\",\"items\":\"int\"}",
        "{\"type\":\"map\",\"values\":\"int\"}",
        "\"Order.x\" is written as \"array\" but read as \"map\""
    )]
    [InlineData(
        "{\"type\":\"enum\",\"name\":\"S\",\"symbols\":[\"NEW\",\"LOST\"]}",
        "{\"type\":\"enum\",\"name\":\"S\",\"symbols\":[\"NEW\"]}",
        "\"Order.x\" can be \"LOST\", which is not in the reader's enum"
    )]
    [InlineData(
        "{\"type\":\"enum\",\"name\":\"S\",\"symbols\":[\"NEW\",\"LOST\"]}",
        "{\"type\":\"enum\",\"name\":\"S\",\"symbols\":[\"NEW\"],\"default\":\"NEW\"}",
        null
    )]
    [InlineData(
        "{\"type\":\"fixed\",\"name\":\"H\",\"size\":16}",
        "{\"type\":\"fixed\",\"name\":\"H\",\"size\":32}",
        "\"Order.x\" is written with 16 bytes but read with 32"
    )]
    [InlineData(
        "{\"type\":\"fixed\",\"name\":\"H\",\"size\":16}",
        "{\"type\":\"fixed\",\"name\":\"I\",\"size\":16}",
        "\"Order.x\" is written as \"com.example.H\" but read as \"com.example.I\""
    )]
    [InlineData(
        "{\"type\":\"fixed\",\"name\":\"H\",\"size\":16}",
        "{\"type\":\"fixed\",\"name\":\"I\",\"aliases\":[\"H\"],\"size\":16}",
        null
    )]
    [InlineData("\"com.example.Address\"", "\"int\"", null)]
    public void Compatibility_follows_the_Avro_resolution_rules(
        string writerType,
        string readerType,
        string? incompatibility
    ) =>
        Assert.Equal(
            incompatibility,
            AvroResolution.FindIncompatibility(
                AvroReader.Read(Order($$"""{"name":"x","type":{{readerType}}}""")),
                AvroReader.Read(Order($$"""{"name":"x","type":{{writerType}}}"""))
            )
        );

    [Fact]
    public void Renamed_field_is_resolved_by_its_alias() =>
        Assert.Null(
            AvroResolution.FindIncompatibility(
                AvroReader.Read(Order("""{"name":"key","aliases":["id"],"type":"string"}""")),
                AvroReader.Read(Order(IdField))
            )
        );

    [Fact]
    public void Valid_schema_is_compatible_with_itself() =>
        Texts.Sample(
            text =>
            {
                var schema = AvroReader.Read(text);
                return !schema.Problems.IsEmpty
                    || AvroResolution.FindIncompatibility(schema, AvroReader.Read(text)) is null;
            },
            iter: 5000
        );

    [Fact]
    public void Comparing_arbitrary_texts_never_throws() =>
        Gen.Select(Texts, Texts)
            .Sample(
                pair =>
                    AvroResolution.FindIncompatibility(AvroReader.Read(pair.Item1), AvroReader.Read(pair.Item2))
                        is not "",
                iter: 5000
            );

    /// <summary>A stack overflow would crash the webhook.</summary>
    [Fact]
    public void Long_chain_of_records_does_not_overflow_the_stack()
    {
        var records = Enumerable
            .Range(0, 20_000)
            .Select(number =>
                $$"""{"type":"record","name":"R{{number}}","fields":[{"name":"next","type":"R{{number + 1}}"}]}"""
            );
        var chain = AvroReader.Read($"[{string.Join(',', records)}]");

        Assert.Empty(chain.Problems);
        Assert.Null(AvroResolution.FindIncompatibility(chain, chain));
    }

    /// <summary>
    /// Anything beyond the comparison limit counts as compatible. Without the limit, the comparison would report that
    /// the reader's union lacks <c>string</c>.
    /// </summary>
    [Fact]
    public void Comparison_of_large_unions_stops_at_the_limit()
    {
        const string ArraySchema = """{"type":"array","items":"null"}""";
        var reader = AvroReader.Read(Union([.. Enumerable.Repeat("\"int\"", 1000), ArraySchema]));
        var writer = AvroReader.Read(Union([.. Enumerable.Repeat(ArraySchema, 200), "\"string\""]));

        Assert.Null(AvroResolution.FindIncompatibility(reader, writer));

        static string Union(string[] branches) => $"[{string.Join(',', branches)}]";
    }

    private static string FillFirstPlaceholder(string text, string schema) =>
        text.IndexOf('@') is >= 0 and var index
            ? string.Concat(text.AsSpan(0, index), schema, text.AsSpan(index + 1))
            : text;
}
