using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Schemas;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Parses the new object of an update by comparing it with the live object. A field with identical bytes is not parsed,
/// and both resources share its value. On any problem, the reader gives up and leaves the error reporting to
/// <see cref="ResourceReader"/>. Pure and thread-safe.
/// </summary>
internal static class UpdateReader
{
    private static readonly ConcurrentDictionary<JsonTypeInfo, FrozenDictionary<string, JsonPropertyInfo>> Properties =
    [];

    /// <param name="json">Positioned before the object. On success, it is positioned after the object.</param>
    /// <returns>Null if the object needs a full parse.</returns>
    /// <exception cref="JsonException">
    /// The JSON is invalid, or a value in the metadata or status does not match its type.
    /// </exception>
    public static Resource? Read(ref JsonCursor json, ResourceKind kind, CachedResource live) =>
        ReadValue(ref json, kind.ClrType, KindSchema.Of(kind).Live, live.Object.Json, live.Resource) as Resource;

    /// <param name="liveJson">The JSON of the live value, or undefined if there is none.</param>
    /// <param name="live">The value that was parsed from that JSON.</param>
    private static object? ReadValue(
        ref JsonCursor json,
        Type type,
        SchemaNode schema,
        JsonElement liveJson,
        object? live
    )
    {
        if (liveJson.ValueKind != JsonValueKind.Undefined && json.SkipIfEqual(liveJson))
            return live;
        var contract = ResourceJson.NonNullableOptions.GetTypeInfo(type);
        if (
            contract is { Kind: JsonTypeInfoKind.Object, CreateObject: not null }
            && liveJson.ValueKind == JsonValueKind.Object
            && live is not null
            && json.EnterObject()
        )
            return ReadFields(ref json, contract, schema, liveJson, live);
        using var value = json.ReadValue();
        return SchemaCheck.Check(schema, value.RootElement).IsEmpty ? value.RootElement.Deserialize(contract) : null;
    }

    /// <param name="schema">
    /// An object schema, or a schema that accepts anything for the metadata and status, which the API server validates.
    /// </param>
    private static object? ReadFields(
        ref JsonCursor json,
        JsonTypeInfo contract,
        SchemaNode schema,
        JsonElement liveJson,
        object live
    )
    {
        var (result, fields) = (contract.CreateObject!(), schema as SchemaNode.Object);
        var properties = Properties.GetOrAdd(contract, static type =>
            type.Properties.ToFrozenDictionary(property => property.Name, StringComparer.Ordinal)
        );
        List<string> missing = [.. fields?.Required ?? []];
        while (json.ReadName() is { } name)
        {
            if ((fields is null ? schema : fields.Find(name)?.Node) is not { } node)
                return null;
            missing.Remove(name);
            var existsInLive = liveJson.TryGetProperty(name, out var liveValue);
            if (properties.GetValueOrDefault(name) is not { Get: { } get, Set: { } set } property)
            {
                if (!existsInLive || !json.SkipIfEqual(liveValue))
                    json.Skip();
            }
            else if (ReadValue(ref json, property.PropertyType, node, liveValue, get(live)) is { } value)
                set(result, value);
            else
                return null;
        }

        return missing.Count == 0 ? result : null;
    }
}
