using System.Diagnostics;

namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// Converts a schema to a structural OpenAPI v3 schema. <see cref="CelSchema"/> adds the CEL rules. Source:
/// https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema.
/// </summary>
internal static class CrdSchema
{
    /// <summary>
    /// The pattern that controller-gen generates for resource.Quantity. Source:
    /// https://github.com/kubernetes-sigs/controller-tools/blob/main/pkg/crd/known_types.go.
    /// </summary>
    public const string QuantityPattern =
        @"^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$";

    public static JsonObject Root(KindSchema schema)
    {
        var properties = new JsonObject
        {
            ["apiVersion"] = new JsonObject
            {
                ["description"] = "Version of the schema of this object.",
                ["type"] = "string",
            },
            ["kind"] = new JsonObject { ["description"] = "Kind of this object.", ["type"] = "string" },
            ["metadata"] = new JsonObject { ["type"] = "object" },
            ["spec"] = ToOpenApi(schema.Spec, "Desired state of the resource.", null),
        };
        if (schema.Status is { } status)
            properties["status"] = ToOpenApi(
                status,
                "Most recently observed state. Set by the operator.",
                NotYetObserved()
            );
        var root = new JsonObject
        {
            ["description"] = schema.Description,
            ["type"] = "object",
            ["properties"] = properties,
        };
        if (schema.IsSpecRequired)
            root["required"] = new JsonArray("spec");
        return root;
    }

    /// <summary>
    /// Returns the default status of a resource that has not been reconciled yet. Without it, tools that use kstatus
    /// would consider a new resource ready. Source:
    /// https://github.com/kubernetes-sigs/cli-utils/blob/master/pkg/kstatus/README.md.
    /// </summary>
    private static JsonObject NotYetObserved() => new() { ["observedGeneration"] = -1 };

    public static JsonObject ToOpenApi(SchemaNode node, string description, JsonNode? defaultValue)
    {
        var json = new JsonObject();
        if (description.Length > 0)
            json["description"] = description;
        if (defaultValue is not null)
            json["default"] = defaultValue;
        foreach (var (name, value) in Keywords(node, nested => ToOpenApi(nested, "", null)))
        {
            if (value is not null)
                json[name] = value;
        }

        return json;
    }

    /// <summary>Returns the keywords of a node. A keyword with a null value does not apply.</summary>
    /// <param name="schemaOf">Returns the schema of the values of a map or the items of a list.</param>
    public static (string Name, JsonNode? Value)[] Keywords(SchemaNode node, Func<SchemaNode, JsonObject> schemaOf) =>
        node switch
        {
            SchemaNode.Object fields =>
            [
                ("type", "object"),
                ("properties", Properties(fields)),
                ("required", RequiredOf(fields)),
            ],
            SchemaNode.Map map =>
            [
                ("type", "object"),
                ("additionalProperties", schemaOf(map.Values)),
                ("minProperties", ToInteger(map.Count.Min)),
                ("maxProperties", ToInteger(map.Count.Max)),
            ],
            SchemaNode.List list =>
            [
                ("type", "array"),
                ("items", schemaOf(list.Items)),
                ("minItems", ToInteger(list.Count.Min)),
                ("maxItems", ToInteger(list.Count.Max)),
                ("x-kubernetes-list-type", list.Key is null ? "atomic" : "map"),
                ("x-kubernetes-list-map-keys", list.Key is null ? null : new JsonArray(list.Key)),
            ],
            SchemaNode.Text text =>
            [
                ("type", "string"),
                ("enum", ArrayOf(text.Allowed)),
                ("minLength", ToInteger(text.Length.Min)),
                ("maxLength", ToInteger(text.Length.Max)),
                ("pattern", text.Pattern?.Expression),
            ],
            SchemaNode.Integer integer =>
            [
                ("type", "integer"),
                ("format", $"int{integer.Bits}"),
                ("minimum", ToInteger(integer.Range.Min)),
                ("maximum", ToInteger(integer.Range.Max)),
            ],
            SchemaNode.Number number =>
            [
                ("type", "number"),
                ("minimum", number.Range.Min),
                ("maximum", number.Range.Max),
            ],
            SchemaNode.Boolean => [("type", "boolean")],
            SchemaNode.Quantity amount =>
            [
                (
                    "anyOf",
                    new JsonArray(new JsonObject { ["type"] = "integer" }, new JsonObject { ["type"] = "string" })
                ),
                ("maxLength", amount.MaxLength),
                ("pattern", QuantityPattern),
                ("x-kubernetes-int-or-string", true),
            ],
            // A structural schema cannot express "string, number or boolean". These two limits at least reject
            // non-empty objects and lists.
            SchemaNode.Setting =>
            [
                ("maxItems", 0),
                ("maxProperties", 0),
                ("x-kubernetes-preserve-unknown-fields", true),
            ],
            SchemaNode.FreeForm => [("type", "object"), ("x-kubernetes-preserve-unknown-fields", true)],
            SchemaNode.Time => [("type", "string"), ("format", "date-time")],
            _ => throw new UnreachableException(),
        };

    /// <summary>Sorts the properties by name, so that the file does not depend on the order of declarations.</summary>
    private static JsonObject Properties(SchemaNode.Object schema) =>
        new(
            schema
                .Properties.OrderBy(property => property.Name, StringComparer.Ordinal)
                .Select(property =>
                    KeyValuePair.Create(
                        property.Name,
                        (JsonNode?)ToOpenApi(property.Node, property.Description, DefaultOf(property))
                    )
                )
        );

    private static JsonNode? DefaultOf(SchemaProperty property) =>
        property.Default is { } value ? JsonNode.Parse(value.GetRawText()) : null;

    private static JsonArray? RequiredOf(SchemaNode.Object schema) =>
        ArrayOf(
            schema.Properties.Where(field => field.IsRequired).Select(field => field.Name).Order(StringComparer.Ordinal)
        );

    /// <summary>Returns null if there are no values, so that the keyword is omitted.</summary>
    public static JsonArray? ArrayOf(IEnumerable<string> values)
    {
        var array = new JsonArray([.. values.Select(value => (JsonNode)value)]);
        return array.Count > 0 ? array : null;
    }

    private static JsonNode? ToInteger(decimal? bound) => bound is { } value ? (long)value : null;
}
