using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Core.Manifests;
using GitOpsKafka.Tests.Unit.Core.Schemas;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Each kind has one example, <c>docs/examples/KIND.yaml</c>.</summary>
public sealed class ExampleTests
{
    private static readonly string Folder = Path.Combine(Checkout.Root, "docs", "examples");

    public static TheoryData<string> Kinds => AllKinds.Names;

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Example_is_read_and_written_without_loss(string name)
    {
        var (kind, example) = (ResourceKinds.Get(name), Example(name));

        Assert.Empty(SchemaCheck.Check(KindSchema.Of(kind).Manifest, example));
        var written = JsonSerializer.SerializeToElement(
            ResourceJson.Read(kind, example),
            kind.ClrType,
            ResourceJson.Options
        );

        Assert.Empty(Leaves(example, "").Except(Leaves(written, "")));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Unknown_field_is_reported_with_its_path(string name)
    {
        var manifest = JsonObject.Create(Example(name))!;
        manifest["spec"]!["colour"] = "red";

        var violation = Assert.Single(
            SchemaCheck.Check(
                KindSchema.Of(ResourceKinds.Get(name)).Manifest,
                JsonSerializer.SerializeToElement(manifest)
            )
        );

        Assert.Equal((SchemaRules.UnknownField, "spec.colour"), (violation.RuleId, violation.Path.ToString()));
    }

    private static string PathOf(string kind) => Path.Combine(Folder, $"{kind}.yaml");

    private static JsonElement Example(string kind) => YamlTextTests.Read(File.ReadAllText(PathOf(kind)));

    /// <summary>
    /// Returns every leaf value with its path. Strings are unquoted, because configuration values are written as
    /// strings whatever their original type.
    /// </summary>
    private static IEnumerable<string> Leaves(JsonElement json, string path) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject()
                .SelectMany(field => Leaves(field.Value, $"{path}.{field.Name}")),
            JsonValueKind.Array => json.EnumerateArray().SelectMany((item, index) => Leaves(item, $"{path}[{index}]")),
            JsonValueKind.String => [$"{path}: {json.GetString()}"],
            _ => [$"{path}: {json.GetRawText()}"],
        };
}
