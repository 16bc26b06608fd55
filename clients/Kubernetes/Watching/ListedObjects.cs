using System.Buffers;
using System.Runtime.InteropServices;

namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>
/// Copies the objects of lists and watch events, which the caches keep, out of their pooled documents. The copy of a
/// GitOpsKafka resource omits the <c>managedFields</c> entries of the status, because planning reads only who owns the
/// spec and the metadata. Other types are complete, because the worker writes back the entries of a StatefulSet.
/// Thread-safe.
/// </summary>
internal static class ListedObjects
{
    /// <exception cref="FormatException">The object has no <c>metadata.name</c>.</exception>
    public static KubeObject Copy(ResourceType type, JsonElement json)
    {
        var entries = Property(Property(json, "metadata"u8), "managedFields"u8);
        if (type.Group != ResourceKinds.Group || entries.ValueKind != JsonValueKind.Array)
            return KubeObject.Of(type, ApiVersions.WithApiVersion(json.Clone(), type));

        var kept = entries.EnumerateArray().Where(entry => !OwnsOnlyStatus(entry)).ToList();
        var shared = WatchCaches.IsWorkloadType(type) ? null : new SharedManagedFields(kept);
        var copy = CopyWithEntries(json, entries, shared is null ? kept : []);
        return KubeObject.Of(type, ApiVersions.WithApiVersion(copy, type), shared);
    }

    private static JsonElement CopyWithEntries(JsonElement json, JsonElement entries, List<JsonElement> kept)
    {
        var source = JsonMarshal.GetRawUtf8Value(json);
        var array = JsonMarshal.GetRawUtf8Value(entries);
        _ = source.Overlaps(array, out var arrayStart);
        var buffer = ArrayPool<byte>.Shared.Rent(source.Length);
        try
        {
            // The bytes up to the opening bracket of the array, and from its closing bracket, are copied unchanged.
            var length = Append(buffer, 0, source[..(arrayStart + 1)]);
            var separator = ""u8;
            foreach (var entry in kept)
            {
                length = Append(buffer, length, separator);
                length = Append(buffer, length, JsonMarshal.GetRawUtf8Value(entry));
                separator = ","u8;
            }

            length = Append(buffer, length, source[(arrayStart + array.Length - 1)..]);
            return JsonElement.Parse(buffer.AsSpan(0, length));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private static bool OwnsOnlyStatus(JsonElement entry) =>
        Property(entry, "subresource"u8) is { ValueKind: JsonValueKind.String } subresource
        && subresource.ValueEquals("status"u8)
        && Property(entry, "fieldsV1"u8) is { ValueKind: JsonValueKind.Object } fields
        && fields.GetPropertyCount() == 1
        && fields.TryGetProperty("f:status"u8, out _);

    /// <returns>An undefined element if the owner is not an object or lacks the property.</returns>
    private static JsonElement Property(JsonElement owner, ReadOnlySpan<byte> name) =>
        owner.ValueKind == JsonValueKind.Object && owner.TryGetProperty(name, out var value) ? value : default;

    /// <returns>The new length of the content.</returns>
    private static int Append(byte[] buffer, int length, ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(buffer.AsSpan(length));
        return length + bytes.Length;
    }
}
