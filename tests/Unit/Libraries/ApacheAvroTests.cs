using Avro;
using GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;
using Newtonsoft.Json;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;

namespace GitOpsKafka.Tests.Unit.Libraries;

/// <summary>
/// Compares our Avro parser and compatibility check with Apache.Avro. The differences are the reasons for decision
/// 0037, so revisit that decision if the library stops differing.
/// </summary>
public sealed class ApacheAvroTests
{
    /// <summary>Types for which Apache.Avro follows the specification, whichever of them is the reader.</summary>
    private static readonly string[] Types =
    [
        "\"null\"",
        "\"boolean\"",
        "\"int\"",
        "\"long\"",
        "\"float\"",
        "\"double\"",
        "\"string\"",
        """{"type":"array","items":"int"}""",
        """{"type":"array","items":"long"}""",
        """{"type":"map","values":"int"}""",
        """{"type":"map","values":"double"}""",
        """{"type":"enum","name":"State","symbols":["NEW"]}""",
        """{"type":"fixed","name":"Hash","size":16}""",
        """{"type":"fixed","name":"Hash","size":32}""",
        """{"type":"fixed","name":"Digest","aliases":["Hash"],"size":16}""",
        """{"type":"record","name":"Line","fields":[]}""",
        """{"type":"record","name":"Line","fields":[{"name":"id","type":"int"}]}""",
        """{"type":"record","name":"Line","fields":[{"name":"id","type":"long","default":0}]}""",
        """{"type":"record","name":"Line","fields":[{"name":"key","aliases":["id"],"type":"int"}]}""",
        """{"type":"record","name":"Item","aliases":["Line"],"fields":[]}""",
    ];

    [Fact]
    public void Compatibility_check_agrees_with_the_library_for_every_pair_of_types()
    {
        var pairs =
            from writer in Types
            from reader in Types.Concat(["""["null","long"]""", """["string",{"type":"array","items":"int"}]"""])
            select (Writer: OrderWith(writer), Reader: OrderWith(reader));

        Assert.All(pairs, pair =>
            Assert.Equal(LibraryCanRead(pair.Reader, pair.Writer), CanRead(pair.Reader, pair.Writer))
        );
    }

    [Theory]
    [InlineData("""["null","string"]""", "\"int\"", false)]
    [InlineData(
        """{"type":"enum","name":"State","symbols":["NEW","LOST"]}""",
        """{"type":"enum","name":"State","symbols":["NEW"]}""",
        false
    )]
    [InlineData("\"string\"", "\"bytes\"", true)]
    [InlineData("\"int\"", """{"type":"int","logicalType":"date"}""", true)]
    [InlineData(
        """{"type":"record","name":"a.Order","fields":[]}""",
        """{"type":"record","name":"b.Order","fields":[]}""",
        true
    )]
    public void Library_contradicts_the_resolution_rules(string writer, string reader, bool isCompatible)
    {
        Assert.Equal(isCompatible, CanRead(reader, writer));
        Assert.NotEqual(isCompatible, LibraryCanRead(reader, writer));
    }

    [Theory]
    [InlineData("""{"type":"fixed","name":"Id","size":16,"logicalType":"uuid"}""")]
    [InlineData("""{"type":"string","logicalType":"date"}""")]
    [InlineData("""{"type":"bytes","logicalType":"decimal"}""")]
    [InlineData("\"com.example.Address\"")]
    [InlineData("""[{"type":"array","items":"Line"},{"type":"record","name":"Line","fields":[]}]""")]
    public void Library_rejects_a_type_that_the_rules_accept(string type)
    {
        Assert.Empty(AvroReader.Read(OrderWith(type)).Problems);
        Assert.ThrowsAny<AvroException>(() => Schema.Parse(OrderWith(type)));
    }

    [Fact]
    public void Library_rejects_deep_nesting_that_the_rules_accept()
    {
        var text = "\"int\"";
        for (var level = 0; level < 70; level++)
            text = $$"""{"type":"array","items":{{text}}}""";

        Assert.Empty(AvroReader.Read(text).Problems);
        Assert.Throws<JsonReaderException>(() => Schema.Parse(text));
    }

    [Theory]
    [InlineData("\"Strin\"")]
    [InlineData("{}")]
    [InlineData("""{"type":"array"}""")]
    [InlineData("""{"type":"record","name":"Line"}""")]
    [InlineData("""{"type":"record","name":"my-line","fields":[]}""")]
    [InlineData("""{"type":"record","name":"Line","fields":[{"name":"id"}]}""")]
    [InlineData("""{"type":"record","name":"Line","fields":[{"name":"my-id","type":"int"}]}""")]
    [InlineData("""{"type":"record","name":"Order","fields":[]}""")]
    [InlineData("""{"type":"enum","name":"State"}""")]
    [InlineData("""{"type":"fixed","name":"Hash"}""")]
    public void Type_that_the_rules_reject_is_also_rejected_by_the_library(string type)
    {
        var schema = AvroReader.Read(OrderWith(type));

        Assert.NotEmpty(schema.Problems.Concat(schema.UndefinedNames));
        Assert.ThrowsAny<AvroException>(() => Schema.Parse(OrderWith(type)));
    }

    private static string OrderWith(string type) => Order($$"""{"name":"value","type":{{type}}}""");

    private static bool CanRead(string reader, string writer) =>
        AvroResolution.FindIncompatibility(AvroReader.Read(reader), AvroReader.Read(writer)) is null;

    private static bool LibraryCanRead(string reader, string writer) =>
        Schema.Parse(reader).CanRead(Schema.Parse(writer));
}
