using CsCheck;
using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Import.Commands;
using GitOpsKafka.Cli.Import.Writing;
using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Tests.Unit.Cli.Import;

/// <summary>Tests the names, the text and the files that every source of an import gets.</summary>
public sealed class ImportWritingTests : IDisposable
{
    private static readonly string[] Parts =
    [
        .. "a Z 0 1 . - _ : # ' \" \\ * & ! | > % @ ` { [ , ~ e x é 🙂 true no null --- ...".Split(' '),
        " ",
        "\n",
        "\r",
        "\t",
        "\0",
        "\u0085",
        "\u00a0",
        "\u2028",
        "\ufeff",
    ];

    private static readonly Gen<string> AnyText = Gen.Int[0, Parts.Length - 1]
        .Array[0, 6]
        .Select(indexes => string.Concat(indexes.Select(index => Parts[index])));

    private readonly CliHarness _cli = new();

    public void Dispose() => _cli.Dispose();

    [Fact]
    public void Manifest_has_the_order_of_the_schema_and_no_defaults()
    {
        var spec = JsonNode.Parse(
            """
            {"deletionProtection": false, "exceptions": [], "topicName": null, "partitions": 3, "clusterRef": {"name": "main"},
             "config": {"retention.ms": "9223372036854775807", "preallocate": "true", "flush.ms": "010", "segment.ms": "604800000"}}
            """
        );

        var file = Assert.Single(ManifestRenderer.Render([new("KafkaTopic", "streaming", "orders", spec!.AsObject())]));

        Assert.Equal(
            """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata:
              name: orders
              namespace: streaming
            spec:
              clusterRef:
                name: main
              partitions: 3
              config:
                flush.ms: "010"
                preallocate: true
                retention.ms: "9223372036854775807"
                segment.ms: 604800000

            """,
            file.Text
        );
        Assert.Equal("topics/orders.yaml", file.Path);
    }

    [Fact]
    public void Any_key_value_and_comment_is_read_back_unchanged() =>
        Gen.Select(AnyText, AnyText, AnyText)
            .Sample(
                (key, value, comment) =>
                {
                    var spec = new JsonObject
                    {
                        ["connectRef"] = new JsonObject { ["name"] = "shop" },
                        ["class"] = "Source",
                        ["config"] = new JsonObject { [$"{key}k"] = value },
                    };
                    var file = ManifestRenderer.Render([
                        new("KafkaConnector", "streaming", "c", spec) { Comments = [comment] },
                    ])[0];

                    var parsed = ManifestParser.Parse(
                        "c.yaml",
                        Encoding.UTF8.GetBytes(file.Text),
                        ManifestLimits.Default
                    );

                    Assert.Empty(parsed.Errors);
                    Assert.Equal(value, ((KafkaConnector)parsed.Resources[0].Value).Spec.Config[$"{key}k"].Text);
                },
                iter: 1_000
            );

    [Fact]
    public void Resource_names_are_valid_unique_and_independent_of_other_names() =>
        AnyText
            .Array[1, 20]
            .Sample(names =>
            {
                var assigned = ResourceNames.Assign(names);

                Assert.All(assigned.Values, name => Assert.True(ResourceNames.IsValid(name), name));
                Assert.Distinct(assigned.Values);
                Assert.Equal(assigned[names[0]], ResourceNames.Assign([names[0]])[names[0]]);
            });

    [Fact]
    public void Valid_name_keeps_its_resource_name_if_a_hashed_name_equals_it()
    {
        var hashed = ResourceNames.Hashed("Orders");

        var assigned = ResourceNames.Assign(["Orders", hashed]);

        Assert.Equal(hashed, assigned[hashed]);
        Assert.Matches("^orders-[0-9a-f]{7}$", assigned["Orders"]);
    }

    [Theory]
    [InlineData("kustomization")]
    [InlineData("chart")]
    [InlineData("nul")]
    [InlineData("com1.events")]
    public void File_name_with_a_special_meaning_gets_a_hash(string name) =>
        Assert.Equal($"topics/{ResourceNames.Hashed(name)}.yaml", ManifestRenderer.Render([Topic(name)])[0].Path);

    [Fact]
    public async Task Invalid_manifest_is_kept_out_of_the_revision_with_its_errors()
    {
        var files = ManifestRenderer.Render([Topic("orders"), Topic("clicks", partitions: 0)]);

        await WriteAsync(files);

        Assert.Contains("# spec.partitions: ", _cli.Read("topics/clicks.yaml.rejected"), StringComparison.Ordinal);
        Assert.Equal(0, (await _cli.RunAsync("validate", ".")).Code);
        Assert.False(ImportDocument.Of(new ImportResult(), files, [default, default], isDryRun: false).Complete);
    }

    [Fact]
    public async Task Existing_file_is_replaced_only_on_request()
    {
        var files = ManifestRenderer.Render([Topic("a"), Topic("b"), Topic("c")]);
        _cli.Write("topics/a.yaml", "# edited").Write("topics/b.yaml", files[1].Text.ReplaceLineEndings("\r\n"));

        Assert.Equal(
            [FileOutcome.Overwritten, FileOutcome.Unchanged, FileOutcome.Created],
            await WriteAsync(files, mayOverwrite: true, isDryRun: true)
        );
        Assert.Equal([FileOutcome.Kept, FileOutcome.Unchanged, FileOutcome.Created], await WriteAsync(files));
        Assert.Equal("# edited", _cli.Read("topics/a.yaml"));
        Assert.Equal(
            [FileOutcome.Overwritten, FileOutcome.Unchanged, FileOutcome.Unchanged],
            await WriteAsync(files, mayOverwrite: true)
        );
        Assert.Equal(files[0].Text, _cli.Read("topics/a.yaml"));
        Assert.Equal(3, Directory.GetFiles(Path.Combine(_cli.Folder, "topics")).Length);
    }

    [Fact]
    public async Task Symbolic_link_is_never_written_through()
    {
        _cli.Write("topics/README.md", "Topics");
        File.CreateSymbolicLink(Path.Combine(_cli.Folder, "topics", "a.yaml"), "README.md");
        File.CreateSymbolicLink(Path.Combine(_cli.Folder, "topics", "b.yaml"), "missing");
        var files = ManifestRenderer.Render([Topic("a"), Topic("b")]);

        Assert.Equal([FileOutcome.Kept, FileOutcome.Kept], await WriteAsync(files));
        await WriteAsync(files, mayOverwrite: true);

        Assert.Equal("Topics", _cli.Read("topics/README.md"));
        Assert.False(File.Exists(Path.Combine(_cli.Folder, "topics", "missing")));
    }

    private static ImportedManifest Topic(string name, int partitions = 1) =>
        new(
            "KafkaTopic",
            "streaming",
            name,
            new JsonObject
            {
                ["clusterRef"] = new JsonObject { ["name"] = "main" },
                ["partitions"] = partitions,
            }
        );

    private Task<FileOutcome[]> WriteAsync(List<ImportFile> files, bool mayOverwrite = false, bool isDryRun = false) =>
        new OutputDirectory(_cli.Folder, mayOverwrite, isDryRun).WriteAsync(files, default);
}
