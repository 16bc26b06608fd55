using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using GitOpsKafka.Import.Strimzi.Input;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Import.Strimzi.Converters;

/// <summary>Converts the pod settings that Kafka, Kafka Connect and MirrorMaker have in common.</summary>
internal static partial class PodConverter
{
    private const string ReservedReason = "GitOpsKafka reserves this name";

    public static JsonObject? ConvertResources(InputField resources) =>
        Json.Object(
            ("requests", ConvertAmounts(resources["requests"])),
            ("limits", ConvertAmounts(resources["limits"]))
        );

    /// <summary>Converts <c>-Xmx</c>, whose suffixes are powers of 1024 as in the JDK, to a quantity.</summary>
    public static JsonObject? ConvertJvm(InputField options)
    {
        var maximum = options["-Xmx"];
        if (JavaSize().Match(maximum.Text ?? "") is not { Success: true } size)
        {
            maximum.Drop("the value must be a size such as 2g or 2048m");
            return null;
        }

        var unit = size.Groups["unit"].Value.ToUpperInvariant();
        var heap = maximum.As(size.Groups["number"].Value + (unit.Length > 0 ? $"{unit}i" : ""));
        options["-Xms"].CarryWhereEqualTo(maximum);
        return Json.Object(("heap", heap));
    }

    public static JsonObject? ConvertMetrics(InputField metrics)
    {
        if (!metrics.Exists)
            return null;
        metrics.Drop("the pods run the JMX exporter with built-in rules; set yours in spec.metrics.jmxExporterConfig");
        var json = Json.Object(("jmxExporter", true));
        return metrics["type"].Text == "jmxPrometheusExporter" ? metrics["type"].CarryTo(json) : json;
    }

    /// <param name="pod">The field <c>template.pod</c>.</param>
    /// <param name="container">The template of the main container.</param>
    public static JsonObject? ConvertTemplate(InputField pod, InputField container) =>
        Json.Object(
            ("labels", Json.Map(pod["metadata"]["labels"].Entries(), ConvertLabel)),
            ("annotations", pod["metadata"]["annotations"].Copy()),
            ("tolerations", pod["tolerations"].Copy()),
            ("affinity", ConvertScheduling(pod["affinity"])),
            ("topologySpreadConstraints", ConvertConstraints(pod["topologySpreadConstraints"])),
            ("priorityClassName", pod["priorityClassName"].Copy()),
            ("imagePullSecrets", pod["imagePullSecrets"].Copy()),
            ("terminationGracePeriodSeconds", pod["terminationGracePeriodSeconds"].Copy()),
            ("securityContext", pod["securityContext"].Copy()),
            ("containerSecurityContext", container["securityContext"].Copy()),
            ("extraEnv", Json.List(container["env"].Items().Select(ConvertVariable))),
            ("extraVolumes", pod["volumes"].Copy()),
            ("extraVolumeMounts", container["volumeMounts"].Copy())
        );

    public static JsonNode? ConvertVariable(InputField variable)
    {
        var name = variable["name"].Text ?? "";
        if (ReservedPodNames.IsVariable(name))
            return variable.Drop(ReservedReason);
        if (name.StartsWith("STRIMZI_", StringComparison.Ordinal))
            return variable.Drop("only Strimzi's images read this variable");
        if (variable["value"].Text is { } value && LiteralSecrets.IsLikely(name, value))
            return variable.Drop($"{InputField.SecretReason}; set it with valueFrom.secretKeyRef in template.extraEnv");
        return variable.Copy();
    }

    private static JsonObject? ConvertAmounts(InputField amounts) =>
        Json.Object(("cpu", amounts["cpu"].Copy()), ("memory", amounts["memory"].Copy()));

    private static JsonNode? ConvertLabel(InputField label) =>
        ReservedPodNames.IsLabel(label.Name) ? label.Drop(ReservedReason) : label.Copy();

    /// <summary>
    /// Omits the kinds of affinity that select Strimzi's pods, because the new pods lack those labels.
    /// </summary>
    private static JsonObject? ConvertScheduling(InputField affinity) =>
        Json.Map(affinity.Entries(), rules =>
            SelectsStrimziPods(rules)
                ? rules.Drop(
                    "it selects pods by Strimzi's labels; GitOpsKafka prefers to spread pods across hosts, and you "
                        + $"can require that with the labels {MetadataKeys.Cluster} and {MetadataKeys.Role}"
                )
                : rules.Copy()
        );

    /// <summary>Omits a selector of Strimzi's pods. A constraint without a selector selects the new pods.</summary>
    private static JsonArray? ConvertConstraints(InputField constraints) =>
        Json.List(
            from constraint in constraints.Items()
            select Json.Map(constraint.Entries(), field =>
                SelectsStrimziPods(field)
                    ? field.Drop("it selects pods by Strimzi's labels; the constraint now selects the new pods")
                    : field.Copy()
            )
        );

    private static bool SelectsStrimziPods(InputField field) =>
        field.Name.StartsWith("strimzi.io/", StringComparison.Ordinal)
        || field.Text?.StartsWith("strimzi.io/", StringComparison.Ordinal) == true
        || field.Children.Any(SelectsStrimziPods);

    [GeneratedRegex(@"^(?<number>[0-9]+)(?<unit>[kKmMgG]?)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex JavaSize();
}
