using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>Selects the part of a request body that the main resource or the status subresource accepts.</summary>
internal static class ApplyConfigs
{
    private static readonly string[] SystemFields =
    [
        "resourceVersion",
        "uid",
        "generation",
        "creationTimestamp",
        "deletionTimestamp",
        "deletionGracePeriodSeconds",
        "selfLink",
    ];

    public static JsonObject ForMainResource(KubeObject desired, KindTraits traits)
    {
        var json = WithoutNulls(desired.ToNode());
        if (json["metadata"]!["managedFields"] is not null)
            throw ApiErrors.BadRequest("metadata.managedFields must be nil");
        foreach (var name in SystemFields)
            json.GetOrAddObject("metadata").Remove(name);
        if (traits.HasStatus)
            json.Remove("status");
        return json;
    }

    public static JsonObject ForStatus(KubeObject desired)
    {
        var json = desired.Key.NewObject();
        if (WithoutNulls(desired.ToNode())["status"] is { } status)
            json["status"] = status.DeepClone();
        return json;
    }

    /// <summary>
    /// Checks the UID and the resource version of an applied configuration, which act as preconditions. The API server
    /// ignores the resource version when the apply creates the object.
    /// </summary>
    public static void CheckPreconditions(KubeObject desired, KubeObject? live)
    {
        if (desired.Uid.Length > 0 && live is null)
            throw ApiErrors.Conflict(
                desired.Key,
                $"uid mismatch: the provided object specified uid {desired.Uid}, and no existing object was found"
            );
        if (live is not null && desired.ResourceVersion.Length > 0 && desired.ResourceVersion != live.ResourceVersion)
            throw ApiErrors.Modified(desired.Key);
        if (desired.Uid.Length > 0 && desired.Uid != live?.Uid)
            throw ApiErrors.ImmutableUid(desired.Key, desired.Uid);
    }

    /// <summary>
    /// Reverts the fields that a write may not change. A status write changes only the status, and any other write
    /// leaves the status unchanged.
    /// </summary>
    public static void RestoreIgnoredFields(JsonObject before, JsonObject after, string subresource, KindTraits traits)
    {
        if (!traits.HasStatus)
            return;
        if (subresource != "status")
        {
            Restore(before, after, "status");
            return;
        }

        foreach (
            var name in before
                .Concat(after)
                .Select(field => field.Key)
                .Distinct(StringComparer.Ordinal)
                .Where(name => name != "status")
                .ToArray()
        )
            Restore(before, after, name);
    }

    /// <summary>Reverts the metadata that only the API server sets.</summary>
    public static void RestoreSystemFields(JsonObject before, JsonObject after)
    {
        foreach (var name in SystemFields)
            Restore(before.GetOrAddObject("metadata"), after.GetOrAddObject("metadata"), name);
    }

    private static void Restore(JsonObject before, JsonObject after, string name)
    {
        after.Remove(name);
        if (before.TryGetPropertyValue(name, out var value))
            after[name] = value?.DeepClone();
    }

    private static JsonObject WithoutNulls(JsonObject json)
    {
        foreach (var (name, value) in json.ToArray())
        {
            if (value is null)
                json.Remove(name);
            else if (value is JsonObject child)
                WithoutNulls(child);
            else if (value is JsonArray list)
                list.OfType<JsonObject>().ToList().ForEach(item => WithoutNulls(item));
        }

        return json;
    }
}
