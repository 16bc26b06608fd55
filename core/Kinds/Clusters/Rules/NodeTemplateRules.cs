using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-104 and KC-105: the pod templates of a cluster's roles.</summary>
internal static class NodeTemplateRules
{
    private const string ManagedPrefix = "managed by the operator; ";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-104",
            Severity.Deny,
            "Pod templates do not override what GitOpsKafka manages",
            "A node with an overridden identity, "
                + "configuration or directory can lose its data or its connection to the other nodes.",
            (cluster, _) => PodGroup.CheckTemplates(cluster, CheckOverrides)
        ),
        Rule.State<KafkaCluster>(
            "KC-105",
            Severity.Deny,
            "Sidecars, volumes and mounts in pod templates are complete and unique",
            "The API server would reject the StatefulSet.",
            (cluster, _) => PodGroup.CheckTemplates(cluster, CheckItems)
        ),
    ];

    private static IEnumerable<Finding> CheckOverrides(FieldPath path, PodTemplate template) =>
        [
            .. CheckReserved(path.Field("labels"), template.Labels, ReservedPodNames.IsLabel),
            .. CheckReserved(path.Field("annotations"), template.Annotations, ReservedPodNames.IsAnnotation),
            .. from entry in path.Field("extraEnv").Items(template.ExtraEnv)
            where entry.Item.Name is { } name && ReservedPodNames.IsVariable(name)
            select Finding.Forbidden(entry.Path.Field("name"), $"{ManagedPrefix}remove {Print.Value(entry.Item.Name)}"),
            .. CheckReserved(
                path.Field("sidecars"),
                template.Sidecars,
                "name",
                name => name == ReservedPodNames.Container,
                "choose another name"
            ),
            .. CheckReserved(
                path.Field("extraVolumes"),
                template.ExtraVolumes,
                "name",
                ReservedPodNames.IsVolume,
                "choose another name"
            ),
            .. CheckReserved(
                path.Field("extraVolumeMounts"),
                template.ExtraVolumeMounts,
                "mountPath",
                ReservedPodNames.IsPath,
                "mount it elsewhere"
            ),
        ];

    private static IEnumerable<Finding> CheckItems(FieldPath path, PodTemplate template) =>
        [
            .. CheckCompleteAndUnique(path.Field("sidecars"), template.Sidecars, "name", "image"),
            .. CheckCompleteAndUnique(path.Field("extraVolumes"), template.ExtraVolumes, "name"),
            .. CheckCompleteAndUnique(path.Field("extraVolumeMounts"), template.ExtraVolumeMounts, "mountPath", "name"),
        ];

    private static IEnumerable<Finding> CheckReserved(
        FieldPath path,
        IReadOnlyDictionary<string, string>? entries,
        Func<string, bool> isReserved
    ) =>
        (entries ?? new Dictionary<string, string>())
            .Keys.Where(isReserved)
            .Select(name => Finding.Forbidden(path.Key(name), $"{ManagedPrefix}remove it"));

    private static IEnumerable<Finding> CheckReserved(
        FieldPath path,
        IReadOnlyList<FreeFormObject>? items,
        string key,
        Func<string, bool> isReserved,
        string remedy
    ) =>
        from entry in path.Items(items)
        where entry.Item.GetString(key) is { } value && isReserved(value)
        select Finding.Forbidden(
            entry.Path.Field(key),
            $"{Print.Value(entry.Item.GetString(key)!)} is {ManagedPrefix}{remedy}"
        );

    /// <param name="key">The field that identifies an item.</param>
    /// <param name="otherRequired">The other fields that every item requires.</param>
    private static IEnumerable<Finding> CheckCompleteAndUnique(
        FieldPath path,
        IReadOnlyList<FreeFormObject>? items,
        string key,
        params string[] otherRequired
    )
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (itemPath, item) in path.Items(items))
        {
            foreach (
                var field in otherRequired.Prepend(key).Where(field => string.IsNullOrEmpty(item.GetString(field)))
            )
                yield return Finding.Required(itemPath.Field(field));
            if (item.GetString(key) is { Length: > 0 } name && !seen.Add(name))
                yield return Finding.Duplicate(itemPath.Field(key), Print.Value(name));
        }
    }
}
