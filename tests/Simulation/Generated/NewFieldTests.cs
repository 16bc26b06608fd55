using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Adds fields to the CRD of KafkaTopic that no data file and no example knows.</summary>
public sealed class NewFieldTests
{
    private const string VaultPattern = "^vault-[0-9]{4}(/[A-Z]+|:x)$";

    private const string Archive = $$"""
        type: object
        required: [vault]
        properties:
          vault: {type: string, pattern: "{{VaultPattern}}"}
          tier: {type: string, enum: [Warm, Cold], default: Warm}
          thawDays: {type: integer, minimum: 30, maximum: 40}
          region: {type: string, description: "Region of the vault, such as eu-west-1. Immutable."}
          tags: {type: object, additionalProperties: {type: string} }
          readers: {type: array, items: {type: string, minLength: 10} }
          secretRef:
            type: object
            required: [name]
            properties:
              name: {type: string}
          unsupported: {type: boolean}
        """;

    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "orders.v1");

    private readonly FieldScripter _scripter = new(new FieldValues([]), Validate);
    private readonly FieldCatalog _catalog = CreateCatalog();

    [Theory]
    [InlineData("archive", """{"vault":"vault-1111/A"}""", null)]
    [InlineData("archive.vault", "\"vault-2222:x\"", "\"vault-1111/A\"")]
    [InlineData("archive.tier", "\"Cold\"", null)]
    [InlineData("archive.thawDays", "31", "32", null)]
    [InlineData("archive.secretRef.name", "\"second-secret\"", "\"first-secret\"")]
    public void New_field_gets_values_from_its_schema_and_its_name(string path, params string?[] expected)
    {
        var values = Script(path).Steps.SelectMany(step => step.Edits).Select(edit => edit.After);

        Assert.Equal(expected, values);
    }

    [Theory]
    [InlineData("archive.tags", "{}")]
    [InlineData("archive.readers", "[]")]
    public void New_collection_is_set_changed_emptied_and_removed(string path, string empty)
    {
        var values = Script(path).Steps.Select(step => step.Edits.Single().After).ToList();

        Assert.Equal([values[0], values[1], empty, values[1], null], values);
        Assert.Distinct(values.Take(3));
    }

    [Fact]
    public void Precondition_of_a_new_field_is_found()
    {
        var installed = Script("archive.thawDays").Installation.Get(Topic);

        Assert.Equal("Cold", (string?)installed["spec"]!["archive"]!["tier"]);
    }

    [Fact]
    public void New_immutable_field_is_installed_before_it_is_edited()
    {
        var edit = Script("archive.region").Steps[0].Edits.Single();

        Assert.Equal(new FieldEdit(Topic, "spec.archive.region", "\"eu-west-1\"", "\"first\""), edit);
    }

    [Fact]
    public void New_reference_gets_its_Secrets()
    {
        var history = FieldHistories.Combine([Script("archive.secretRef.name")]).Single();

        Assert.Equal("KafkaTopic/single-node/archive.secretRef.name", history.Name);
        Assert.Contains("name: first-secret", history.Prerequisites);
        Assert.Contains("name: second-secret", history.Prerequisites);
    }

    [Fact]
    public void Field_whose_values_are_all_rejected_is_not_covered() =>
        Assert.Empty(_scripter.Script(Field("archive.unsupported")));

    private SpecField Field(string path) => _catalog.Fields.Single(field => field.Id == $"KafkaTopic.{path}");

    private FieldScript Script(string path) => _scripter.Script(Field(path)).Single();

    private static FieldCatalog CreateCatalog()
    {
        var crd = YamlFiles.Read("manifests/crds/gitopskafka.io_kafkatopics.yaml");
        var spec = crd["spec"]!["versions"]![0]!["schema"]!["openAPIV3Schema"]!["properties"]!["spec"]!;
        spec["properties"]!["archive"] = YamlFiles.Parse(Archive);
        return new FieldCatalog([crd]);
    }

    /// <summary>Stands for the rules that would come with the new fields.</summary>
    private static EditResult Validate(ManifestSet? live, ManifestSet next)
    {
        var archive = ArchiveOf(next);
        var isValid =
            archive is null
            || (
                Regex.IsMatch((string?)archive["vault"] ?? "", VaultPattern)
                && (archive["thawDays"] is null || (string?)archive["tier"] == "Cold")
                && (bool?)archive["unsupported"] != true
            );
        if (!isValid)
            return new EditResult(EditOutcome.Invalid, []);
        var isMoved = live is not null && !JsonNode.DeepEquals(ArchiveOf(live)?["region"], archive?["region"]);
        return new EditResult(isMoved ? EditOutcome.Denied : EditOutcome.Accepted, []);
    }

    private static JsonNode? ArchiveOf(ManifestSet set) =>
        set.Get(set.Keys.Single(key => key.Kind == Topic.Kind))["spec"]!["archive"];
}
