using System.Text.Json;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Checks whether an object is being deleted. The check reads the JSON of the old object, which a client cannot forge
/// and which works even if the object no longer matches the resource types.
/// </summary>
internal static class DeletionTimestamp
{
    public static bool IsSet(JsonElement old) =>
        old.ValueKind == JsonValueKind.Object
        && old.TryGetProperty("metadata", out var metadata)
        && metadata.ValueKind == JsonValueKind.Object
        && metadata.TryGetProperty("deletionTimestamp", out var timestamp)
        && timestamp.ValueKind == JsonValueKind.String;
}
