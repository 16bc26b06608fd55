namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// Normalizes the numbers in a manifest. Manifests reach the workers in events, whose canonical JSON would rewrite some
/// numbers. Normalizing them first gives a manifest the same hash where it is planned and where it is applied. Pure.
/// </summary>
internal static class CanonicalNumbers
{
    /// <returns>The same instance if the manifest has no such numbers, which is the usual case.</returns>
    public static KubeObject Normalize(KubeObject manifest)
    {
        if (manifest.At("spec") is not { } spec || !HasNonCanonicalNumber(spec))
            return manifest;
        var json = manifest.ToNode();
        var kind = ResourceKinds.Get(manifest.Key.Type.Kind);
        json["spec"] = NormalizeValue(KindSchema.Of(kind).Spec, spec);
        if (kind.FieldWithExactNumbers is { } field && manifest.At("spec", field) is { } value)
            json["spec"]![field] = ExactNumbers.Wrap(value);
        return KubeObject.Of(manifest.Key.Type, json);
    }

    /// <summary>Returns whether canonical JSON would rewrite any number in the value.</summary>
    private static bool HasNonCanonicalNumber(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().Any(field => HasNonCanonicalNumber(field.Value)),
            JsonValueKind.Array => json.EnumerateArray().Any(HasNonCanonicalNumber),
            JsonValueKind.Number => !CanonicalJson.IsCanonicalNumber(json),
            _ => false,
        };

    /// <summary>
    /// A setting is a string to Kafka, so it keeps the form that its author wrote. So does a quantity, including one in
    /// a Kubernetes type such as a sidecar. If only the numeric value matters, the canonical form is used, because it
    /// has the same value.
    /// </summary>
    private static JsonNode? NormalizeValue(SchemaNode? schema, JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => new JsonObject(
                json.EnumerateObject()
                    .Select(field =>
                        KeyValuePair.Create(field.Name, NormalizeValue(ChildSchema(schema, field.Name), field.Value))
                    )
            ),
            JsonValueKind.Array => new JsonArray([
                .. json.EnumerateArray().Select(item => NormalizeValue((schema as SchemaNode.List)?.Items, item)),
            ]),
            JsonValueKind.Number when schema is SchemaNode.Number => JsonNode.Parse(CanonicalJson.Write(json)),
            JsonValueKind.Number when schema is not SchemaNode.Integer && !CanonicalJson.IsCanonicalNumber(json) =>
                JsonValue.Create(json.GetRawText()),
            _ => JsonValue.Create(json),
        };

    private static SchemaNode? ChildSchema(SchemaNode? schema, string field) =>
        schema switch
        {
            SchemaNode.Object fields => fields.Find(field)?.Node,
            SchemaNode.Map map => map.Values,
            _ => null,
        };
}
