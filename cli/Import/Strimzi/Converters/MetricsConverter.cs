using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts <c>metricsConfig</c> with the exporter rules in its ConfigMap.</summary>
internal static class MetricsConverter
{
    public static JsonObject? Convert(Conversion conversion, string @namespace, InputField metrics)
    {
        if (!metrics.Exists)
            return null;
        if (ReporterConverter.IsKept(conversion, metrics))
            return Json.Object(("reporterPlugin", metrics["type"].As(StrimziLibraries.Metrics)));
        var json = new JsonObject { ["jmxExporter"] = true };
        if (metrics["type"].Text != "jmxPrometheusExporter")
        {
            metrics.Drop(
                "the pods run the JMX exporter with built-in rules, whose metrics have other names; to "
                    + "keep the reporter, use --plugin-image"
            );
            return json;
        }

        var source = metrics["valueFrom"];
        if (ParseRules(conversion.ReadConfigMap(@namespace, source)) is { } rules)
        {
            json["jmxExporterConfig"] = rules;
            source["configMapKeyRef"]["name"].CarryTo(source["configMapKeyRef"]["key"].CarryTo(rules));
        }

        source.Drop(
            "the input lacks this ConfigMap, or its rules are not YAML without secrets; set "
                + "spec.metrics.jmxExporterConfig"
        );
        return metrics["type"].CarryTo(json);
    }

    private static JsonNode? ParseRules(string? text)
    {
        var file = ObjectFile.Parse("rules.yaml", Encoding.UTF8.GetBytes(text ?? ""), ManifestLimits.Default);
        if (file.Errors.Any() || file.Objects is not [var root])
            return null;
        var rules = InputField.Of(root);
        var json = rules.Copy();
        return HasDroppedValue(rules) ? null : json as JsonObject;
    }

    private static bool HasDroppedValue(InputField field) =>
        field.DropReason is not null || field.Children.Any(HasDroppedValue);
}
