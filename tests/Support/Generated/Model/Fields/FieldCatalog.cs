namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>The spec fields of a set of CRDs. Immutable.</summary>
internal sealed class FieldCatalog
{
    public FieldCatalog(IEnumerable<JsonNode> crds)
    {
        // A required object has no edit of its own: it cannot be removed, and its fields change it.
        Fields =
        [
            .. crds.Where(crd => (string?)crd["spec"]!["names"]!["kind"] != "KafkaOperation")
                .Select(SpecOf)
                .SelectMany(spec => spec.Descendants)
                .Where(field => field is not { Shape: FieldShape.Object, IsRequiredByCrd: true }),
        ];
    }

    /// <summary>The fields of the CRDs in manifests/crds.</summary>
    public static FieldCatalog Default { get; } = new(YamlFiles.ReadFolder("manifests/crds"));

    /// <summary>The leaves, lists and optional objects, in the order of the CRDs.</summary>
    public ImmutableArray<SpecField> Fields { get; }

    private static SpecField SpecOf(JsonNode crd)
    {
        var version = crd["spec"]!["versions"]!.AsArray().Single(candidate => (bool)candidate!["storage"]!)!;
        var schema = version["schema"]!["openAPIV3Schema"]!["properties"]!["spec"]!;
        return new SpecField((string)crd["spec"]!["names"]!["kind"]!, parent: null, "spec", schema, isRequired: true);
    }
}
