using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Rules;

/// <summary>
/// Recovers the spec that a worker last applied for a resource that is not managed by Git. A later change may be
/// blocked, and the user resolves that by reverting it. Transition rules must not deny the revert. Pure.
/// </summary>
internal static class LastAppliedResource
{
    /// <returns>The live resource with the last applied spec, or null if no such spec is recorded.</returns>
    public static Resource? Of(Resource live)
    {
        if (
            live.Metadata.Labels.ContainsKey(MetadataKeys.Source)
            || live.Metadata.Annotations.GetValueOrDefault(MetadataKeys.AppliedSpec) is not { } spec
        )
            return null;
        return ResourceKinds.Of(live) is IRevertibleKind kind && ParseSpec(live, spec) is { } applied
            ? kind.WithSpecOf(live, applied)
            : null;
    }

    /// <returns>A resource of the same kind that has only the spec; null if the spec is unreadable.</returns>
    public static Resource? ParseSpec(Resource live, string spec)
    {
        try
        {
            return ResourceKinds.Find(live.GetType().Name) is { } kind
                ? ResourceJson.TryRead(kind, JsonElement.Parse($$"""{"spec":{{spec}}}"""), out _)
                : null;
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            // The annotation was edited manually. An unpaired surrogate causes an ArgumentException.
            return null;
        }
    }
}
