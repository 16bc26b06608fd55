using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Schemas;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Reads the new object of an update beside the stored one. A field whose bytes are the same is not read: both resources share its value. Gives up at
/// anything amiss, of which <see cref="ResourceReader"/> tells. Pure and thread-safe.
/// </summary>
internal static class UpdateReader
{
    private static readonly ConcurrentDictionary<JsonTypeInfo, FrozenDictionary<string, JsonPropertyInfo>> Properties = [];

    /// <param name="json">Before the object; afterwards behind it, unless it gave up.</param>
    /// <returns>Null when it gave up.</returns>
    /// <exception cref="JsonException">There is no JSON, or a value of metadata or status does not fit its type.</exception>
    public static Resource? Read(ref JsonStepper json, ResourceKind kind, StoredResource stored) =>
        ReadValue(ref json, kind.ClrType, KindSchema.Of(kind).Stored, stored.Object.Json, stored.Resource) as Resource;

    /// <param name="storedJson">Undefined where nothing is stored.</param>
    /// <param name="stored">What was read from that.</param>
    private static object? ReadValue(ref JsonStepper json, Type type, SchemaNode schema, JsonElement storedJson, object? stored)
    {
        if (storedJson.ValueKind != JsonValueKind.Undefined && json.StepOver(storedJson))
            return stored;
        var contract = ResourceJson.WithoutNulls.GetTypeInfo(type);
        if (contract is { Kind: JsonTypeInfoKind.Object, CreateObject: not null } && storedJson.ValueKind == JsonValueKind.Object && stored is not null && json.EnterObject())
            return ReadFields(ref json, contract, schema, storedJson, stored);
        using var value = json.ReadValue();
        return SchemaCheck.Check(schema, value.RootElement).IsEmpty ? value.RootElement.Deserialize(contract) : null;
    }

    /// <param name="schema">Of an object, or one that takes anything: metadata and status are the API server's.</param>
    private static object? ReadFields(ref JsonStepper json, JsonTypeInfo contract, SchemaNode schema, JsonElement storedJson, object stored)
    {
        var (read, fields) = (contract.CreateObject!(), schema as SchemaNode.Object);
        var properties = Properties.GetOrAdd(contract, static type => type.Properties.ToFrozenDictionary(property => property.Name, StringComparer.Ordinal));
        List<string> missing = [.. fields?.Required ?? []];
        while (json.ReadName() is { } name)
        {
            if ((fields is null ? schema : fields.Find(name)?.Node) is not { } node)
                return null;
            missing.Remove(name);
            var wasThere = storedJson.TryGetProperty(name, out var before);
            if (properties.GetValueOrDefault(name) is not { Get: { } get, Set: { } set } property)
            {
                if (!wasThere || !json.StepOver(before))
                    json.Skip();
            }
            else if (ReadValue(ref json, property.PropertyType, node, before, get(stored)) is { } value)
                set(read, value);
            else
                return null;
        }

        return missing.Count == 0 ? read : null;
    }
}
