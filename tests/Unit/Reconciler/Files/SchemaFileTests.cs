using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Files;

public sealed class SchemaFileTests : IDisposable
{
    private const string Avro = "{\n  \"type\": \"record\", \"name\": \"Order\", \"fields\": []\n}\n";

    private readonly SampleRepository _repository = new SampleRepository().Write("avro/order.avsc", Avro);

    [Theory]
    [InlineData("../avro/order.avsc")]
    [InlineData("/avro/order.avsc")]
    [InlineData("link.avsc")]
    public async Task File_is_inlined_as_if_the_manifest_had_its_text(string path)
    {
        _repository.Options.Path = "kafka";
        _repository.Link("kafka/link.avsc", "../avro/order.avsc");
        _repository.Write("kafka/schema.yaml", Manifest($"schema: {System.Text.Json.JsonSerializer.Serialize(Avro)}"));
        var inline = SingleResource(await _repository.CommitAndReadAsync());

        var fromFile = SingleResource(
            await _repository.Write("kafka/schema.yaml", Manifest($"schemaFile: {path}")).CommitAndReadAsync()
        );

        Assert.Equal(inline.Hash, fromFile.Hash);
        Assert.Equal(0, (await _repository.ValidateAsync("kafka/schema.yaml")).Code);
    }

    [Theory]
    [InlineData(599_000, 0)]
    [InlineData(700_000, 1)]
    [InlineData(1_100_000, 1)]
    public async Task Schema_file_has_the_documented_size_limit(int bytes, int expectedCode)
    {
        _repository.Write("avro/order.avsc", Avro.PadRight(bytes));
        _repository.Write("schema.yaml", Manifest("schemaFile: avro/order.avsc"));

        var (code, text) = await _repository.ValidateAsync(".");

        Assert.Equal(expectedCode, code);
        Assert.Equal(code == 1, text.Contains(" 600000", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Changing_only_the_schema_file_changes_the_resource()
    {
        _repository.Write("schema.yaml", Manifest("schemaFile: avro/order.avsc"));
        var before = SingleResource(await _repository.CommitAndReadAsync());
        var unrelated = SingleResource(await _repository.Write("README.md", "Schemas").CommitAndReadAsync());

        var after = SingleResource(await _repository.Write("avro/order.avsc", "\"string\"").CommitAndReadAsync());

        Assert.Same(before, unrelated);
        Assert.Equal("\"string\"", ((Schema)after.Value).Spec.Schema);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task Byte_order_mark_and_CRLF_do_not_change_the_schema(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        _repository
            .Write("avro/order.avsc", [.. encoding.Preamble, .. encoding.GetBytes(Avro.ReplaceLineEndings("\r\n"))])
            .Write("schema.yaml", Manifest("schemaFile: avro/order.avsc"));

        Assert.Equal(Avro, ((Schema)SingleResource(await _repository.CommitAndReadAsync()).Value).Spec.Schema);
    }

    [Theory]
    [InlineData("schemaFile: missing.avsc", "does not exist")]
    [InlineData("schemaFile: ../outside/order.avsc", "is outside the repository")]
    [InlineData("schemaFile: escape.avsc", "leads out of the repository through a symbolic link")]
    [InlineData("schemaFile: schema.yaml", "must name a .avsc, .proto or .json file")]
    [InlineData("schemaFile: empty.proto", "is empty")]
    [InlineData("schemaFile: latin1.avsc", "is not valid UTF-8")]
    [InlineData("schemaFile: avro/order.avsc\n  schema: '\"int\"'", "cannot be combined with spec.schema")]
    public async Task Unusable_file_is_reported_at_the_field(string field, string message)
    {
        await File.WriteAllTextAsync(Path.Combine(_repository.Outside, "order.avsc"), Avro);
        _repository
            .Write("empty.proto", "\n")
            .Write("latin1.avsc", [0x22, 0xE9, 0x22])
            .Link("escape.avsc", "../outside/order.avsc")
            .Write("schema.yaml", Manifest(field));

        var error = await _repository.RejectedAsync();

        Assert.Equal(("schema.yaml", 6, "SR-103"), (error.File, error.Line, error.RuleId));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Content_of_the_file_is_validated()
    {
        _repository
            .Write("avro/order.avsc", "{\"type\": \"recor\"}")
            .Write("schema.yaml", Manifest("schemaFile: avro/order.avsc"));

        var error = await _repository.RejectedAsync();

        Assert.Equal((6, "SR-06"), (error.Line, error.RuleId));
    }

    public void Dispose() => _repository.Dispose();

    private static string Manifest(string field) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: Schema
            metadata: {name: orders-value, namespace: streaming}
            spec:
              schemaRegistryRef: {name: main}
              {{field}}

            """;

    private static DesiredResource SingleResource(Revision revision)
    {
        Assert.Empty(revision.Errors);
        return Assert.Single(revision.Resources).Value;
    }
}
