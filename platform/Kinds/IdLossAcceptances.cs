using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds;

/// <summary>
/// Reads <see cref="MetadataKeys.AcceptSchemaIdLoss"/> on a registry. Its status lists the values that it has had, so
/// that a revert to one of them accepts no later loss. Pure.
/// </summary>
public static class IdLossAcceptances
{
    public const string Field = "acceptedIdLosses";

    public const string Description =
        "The last 100 values of the annotation gitopskafka.io/accept-schema-id-loss, oldest first. None of them "
        + "accepts another loss.";

    private const int MaxRecorded = 100;

    /// <summary>Returns the next value of the status field, whose last item is in effect; null if it is empty.</summary>
    public static IReadOnlyList<string>? Of(KubeObject registry)
    {
        var values = registry.At("status", Field).Items().Select(item => item.GetString()!).ToList();
        if (registry.Annotation(MetadataKeys.AcceptSchemaIdLoss) is { } value && !values.Contains(value))
            values.Add(value);
        return values.Count == 0 ? null : [.. values.TakeLast(MaxRecorded)];
    }
}
