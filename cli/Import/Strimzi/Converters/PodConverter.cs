using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts the pod settings that Kafka, Kafka Connect and MirrorMaker have in common.</summary>
internal static class PodConverter
{
    private const string ReservedReason = "GitOpsKafka reserves this name";

    public static JsonObject? ConvertResources(InputField resources) =>
        Json.Object(
            ("requests", ConvertAmounts(resources["requests"])),
            ("limits", ConvertAmounts(resources["limits"]))
        );

    /// <param name="heap">The result of <see cref="HeapConverter"/>.</param>
    public static JsonObject? ConvertJvm(InputField options, JsonNode? heap) =>
        Json.Object(
            ("heap", heap),
            (
                "options",
                Json.List([
                    .. ConvertFlags(options["-XX"]),
                    .. options["javaSystemProperties"].Items().Select(ConvertProperty),
                    ConvertGcLogging(options["gcLoggingEnabled"]),
                ])
            )
        );

    /// <summary>The JVM rejects a flag that precedes the one that unlocks it, so Strimzi puts those first.</summary>
    private static IEnumerable<JsonNode?> ConvertFlags(InputField flags) =>
        flags
            .Entries()
            .Where(flag => !HeapConverter.IsHeapFlag(flag))
            .OrderBy(flag => !flag.Name.StartsWith("Unlock", StringComparison.Ordinal))
            .Select(ConvertFlag);

    /// <summary>Adds the probe settings of a resource to a pod template.</summary>
    /// <param name="owner">The object with the fields <c>readinessProbe</c> and <c>livenessProbe</c>.</param>
    public static JsonObject? WithProbes(JsonObject? template, InputField owner)
    {
        var probes = Json.Object(
            ("readiness", ConvertProbe(owner["readinessProbe"])),
            ("liveness", ConvertProbe(owner["livenessProbe"]))
        );
        return probes is null ? template : (template ?? []).With(("probes", probes));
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

    private static JsonNode? ConvertFlag(InputField flag) =>
        flag.Text switch
        {
            _ when flag.IsTrue => flag.As($"-XX:+{flag.Name}"),
            { } value when value.Equals("false", StringComparison.OrdinalIgnoreCase) => flag.As($"-XX:-{flag.Name}"),
            { } value when !value.Any(char.IsWhiteSpace) && !LiteralSecrets.IsLikely(flag.Name, value) => flag.As(
                $"-XX:{flag.Name}={value}"
            ),
            _ => flag.Drop("a JVM option cannot contain a space or a secret"),
        };

    private static JsonNode? ConvertProperty(InputField property)
    {
        var (name, value) = (property["name"].Text ?? "", property["value"].Text ?? "");
        if (name.Length == 0 || $"{name}{value}".Any(char.IsWhiteSpace) || LiteralSecrets.IsLikely(name, value))
            return property.Drop("a JVM option cannot contain a space or a secret; mount a file for -XX:VMOptionsFile");
        return property["name"].CarryTo(property["value"].As($"-D{name}={value}"));
    }

    private static JsonNode? ConvertGcLogging(InputField isEnabled)
    {
        if (isEnabled.Text == "false")
            isEnabled.Ignore();
        return isEnabled.IsTrue ? isEnabled.As("-Xlog:gc*:stdout:time") : null;
    }

    private static JsonObject? ConvertProbe(InputField probe)
    {
        var fields = probe
            .Entries()
            .Where(field =>
                field.Name is "initialDelaySeconds" or "periodSeconds" or "timeoutSeconds" or "failureThreshold"
            );
        return Json.Map(fields, field =>
            field.Integer > 0 ? field.Copy() : field.Drop("the default applies unless the value is above 0")
        );
    }

    private static JsonObject? ConvertAmounts(InputField amounts) => Json.Copy(amounts, "cpu", "memory");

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
}
