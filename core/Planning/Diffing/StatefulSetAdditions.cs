namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Finds what other field managers added to a StatefulSet and an apply alone would not remove. This covers additions to
/// the pod template, which each node gets at its next restart, and the settings that make Kubernetes itself restart
/// nodes. Thread-safe.
/// </summary>
internal static class StatefulSetAdditions
{
    /// <summary>
    /// The annotation of <c>kubectl rollout restart</c>. It triggers an orderly rolling restart, and it is not removed.
    /// </summary>
    public const string RestartedAt = "kubectl.kubernetes.io/restartedAt";

    private const string RestartedAtPath = $"spec.template.metadata.annotations[{RestartedAt}]";

    /// <summary>Returns the additions, sorted by path (ordinal). Empty for objects of other types.</summary>
    public static ImmutableArray<FieldDelta> Of(KubeObject desired, KubeObject live)
    {
        if (live.Key.Type != ResourceType.StatefulSets)
            return [];
        var template = FindTemplateAdditions(desired, live);
        return RollingUpdateOf(desired) is null && RollingUpdateOf(live) is { } settings
            ? template.Add(new FieldDelta("spec.updateStrategy.rollingUpdate", settings, null))
            : template;
    }

    /// <summary>
    /// Returns the rolling update settings, or null if there are none. The API server rejects them together with
    /// <c>OnDelete</c>, regardless of their owner. A StatefulSet that Kubernetes itself updates has such settings by
    /// design.
    /// </summary>
    public static JsonElement? RollingUpdateOf(KubeObject live) => live.At("spec", "updateStrategy", "rollingUpdate");

    /// <summary>
    /// Finds additions to the pod template. Values that the API server or admission set have no owner and are not
    /// included.
    /// </summary>
    private static ImmutableArray<FieldDelta> FindTemplateAdditions(KubeObject desired, KubeObject live)
    {
        var deltas = default(DeltaCollector);
        var fields = new ReleasedFields(live, [], includesPodFieldParts: false);
        foreach (var entry in ManagedFields.Of(live))
        {
            if (!ManagedFields.HasManager(entry, MetadataKeys.FieldManager))
                fields.Walk(
                    JsonFields.Find(JsonFields.Find(ManagedFields.OwnedFields(entry), "f:spec"u8), "f:template"u8),
                    TemplateOf(desired),
                    TemplateOf(live),
                    FieldContext.Spec,
                    ref deltas
                );
        }

        if (deltas.Count == 0)
            return [];
        deltas.Prefix(0, ".spec.template");
        deltas.RemoveWhere(0, path => path == RestartedAtPath);
        return deltas.SortedByPath();
    }

    private static JsonElement TemplateOf(KubeObject statefulSet) => statefulSet.At("spec", "template") ?? default;
}
