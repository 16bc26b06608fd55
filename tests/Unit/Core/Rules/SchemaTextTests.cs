using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Core.Kinds.Schemas.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class SchemaTextTests
{
    private const string Order = """
        syntax = "proto3";
        package shop.v1;
        import "google/protobuf/timestamp.proto";
        import 'confluent/meta.proto';
        option go_package = "example.com/shop;v1";
        /* The customer's order {
        =======
        */
        message Order {
          reserved 9 to 11, 20;
          reserved "old";
          string id = 1 [(confluent.field_meta) = {tags: ["PII"], doc: "a \" ]"}]; // }
          optional string option = 0x2;
          map<string, Order> parts = 3;
          google.protobuf.Timestamp time = 4;
          oneof payment { string card = 5; .shop.v1.Order.State state = 6; }
          enum State { option allow_alias = true; NEW = 0; OPEN = 0; LOST = -1; };
        }
        service Orders { rpc Get(Order) returns (stream Order) { option deprecated = true; } }
        """;

    [Theory]
    [InlineData(Order)]
    [InlineData(
        "message A { required int32 a = 1 [default = 5]; extensions 9 to max; } extend A { optional A b = 9; }"
    )]
    [InlineData("edition = \"2023\"; message A { int32 a = 1; }")]
    [InlineData(
        "import \"google/protobuf/descriptor.proto\"; extend google.protobuf.FieldOptions { optional bool a = 5000; }"
    )]
    public void Valid_protobuf_schema_has_no_problems(string text) =>
        Assert.Empty(ProtobufCheck.FindProblems(text, hasReferences: false));

    [Theory]
    [InlineData("  map<", "<<<<<<< HEAD\n  map<", "line 14: has a merge conflict", false)]
    [InlineData("service Orders {", "service Orders {{", "line 19: the { is not closed", false)]
    [InlineData("service", "} service", "line 19: has an unexpected }", false)]
    [InlineData("message", "mesage", "line 9: ", false)]
    [InlineData("string card", "strng card", "strng", true)]
    [InlineData("= 4;", "= 3;", "line 15: ", true)]
    [InlineData("= 4;", "= 4", "line 16: ", true)]
    [InlineData("confluent/meta", "../address", "\"../address.proto\" to spec.references", true)]
    public void Protobuf_fault_is_located(string text, string replacement, string message, bool isWarning)
    {
        var schema = Order.Replace(text, replacement, StringComparison.Ordinal);

        var problem = Assert.Single(ProtobufCheck.FindProblems(schema, hasReferences: false));

        Assert.Contains(message, problem.Message, StringComparison.Ordinal);
        Assert.Equal(isWarning, problem.IsWarning);
    }

    [Fact]
    public void Reference_may_define_a_protobuf_type() =>
        Assert.Empty(ProtobufCheck.FindProblems("import \"b.proto\"; message A { optional B b = 1; }", true));

    [Theory]
    [InlineData(
        """{"type": ["string", "null"], "connect.index": 1, "properties": {"type": {"default": {"type": 1}}}}"""
    )]
    [InlineData("""{"items": {"pattern": "\\p{Alpha}++", "$ref": "#/definitions/Map<a b>"}}""")]
    [InlineData("""{"patternProperties": {"\\p{Alpha}++": true}, "maximum": 1.7976931348623157e308}""")]
    [InlineData("""{"$schema": "http://json-schema.org/draft-04/schema#", "items": {"minimum": 0}}""")]
    [InlineData("""{"$schema": "https://json-schema.org/draft/2019-09/schema", "items": [{"type": "string"}]}""")]
    public void Valid_json_schema_has_no_problems(string text) => Assert.Empty(JsonSchemaCheck.FindProblems(text));

    [Theory]
    [InlineData("draft-07", """ "items": {"type": "strng"} """, "\"/items/type\": must be array,", false)]
    [InlineData("draft-07", """ "required": "id" """, "\"/required\"", false)]
    [InlineData("draft-04", """ "type": ["null", "int"] """, "\"/type/1\"", false)]
    [InlineData("draft/2019-09", """ "properties": {"id": "string"} """, "\"/properties/id\"", false)]
    [InlineData("draft/2020-12", """ "not": {"minLength": -1} """, "\"/not/minLength\"", false)]
    [InlineData("draft/2020-12", """ "items": [true] """, "\"/items\"", true)]
    [InlineData("draft-04", """ "minimum": 0, "exclusiveMinimum": true """, "\"/exclusiveMinimum\"", true)]
    public void Json_fault_is_located(string draft, string fields, string message, bool isWarning)
    {
        var schema = $$"""{"$schema": "https://json-schema.org/{{draft}}/schema", {{fields}} }""";

        var problem = Assert.Single(JsonSchemaCheck.FindProblems(schema));

        Assert.StartsWith(message, problem.Message, StringComparison.Ordinal);
        Assert.Equal(isWarning, problem.IsWarning);
    }

    [Fact]
    public void No_url_is_fetched()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var url = $"http://{listener.LocalEndpoint}/order";

        Assert.Empty(
            JsonSchemaCheck.FindProblems($$"""{"$schema": "{{url}}", "$id": "{{url}}", "$ref": "{{url}}2"}""")
        );
        Assert.Empty(ProtobufCheck.FindProblems($"import \"{url}.proto\";", hasReferences: true));

        Assert.False(listener.Pending());
    }

    /// <summary>A parser that loops or overflows its stack would stop the reconciler for every source.</summary>
    [Fact(Timeout = 60_000)]
    public Task Damaged_and_deeply_nested_protobuf_schemas_are_checked_to_the_end() =>
        Task.Run(() =>
        {
            var random = new Random(1);
            var words = ProtobufOutline.Of(Order).Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            string[] insertions = [.. words, "", ";", "{}", "#", "/", "group", "extend", "extensions"];
            for (var round = 0; round < 5_000; round++)
            {
                var damaged = words.Select(word =>
                    random.Next(30) == 0 ? insertions[random.Next(insertions.Length)] : word
                );
                var problems = ProtobufCheck.FindProblems(string.Join(' ', damaged), hasReferences: false);
                Assert.All(problems, problem => Assert.NotEmpty(problem.Message));
            }

            var nested = string.Concat(Enumerable.Repeat("message A {", 40_000)) + new string('}', 40_000);
            string[] oversized = [nested, $"package {string.Join('.', Enumerable.Repeat('a', 20_000))};"];
            Assert.All(oversized, text =>
                Assert.True(Assert.Single(ProtobufCheck.FindProblems(text, false)).IsWarning)
            );
        });
}
