using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>Checks of <c>spec.pluginImages</c> for the kinds whose pods run Apache Kafka.</summary>
internal static class PluginImageChecks
{
    public const string Title = "Plugin images are pinned, and their paths are usable";

    public const string Rationale =
        "A floating tag can change a plugin at any restart, and a pod does not start with a wrong path.";

    public const string ReporterTitle = "A metrics reporter is a configured plugin, and replaces the JMX exporter";

    public const string ReporterRationale =
        "Otherwise nothing would serve the metrics port, or two servers would need it.";

    /// <param name="plugins">The plugins that can be on the class path.</param>
    public static IEnumerable<Finding> CheckReporter(
        Metrics? metrics,
        IEnumerable<PluginImage>? plugins,
        IReadOnlyDictionary<string, ConfigValue>? config
    )
    {
        if (metrics?.ReporterPlugin is not { } name)
            yield break;
        var path = FieldPath.Spec.Field("metrics").Field("reporterPlugin");
        if (metrics.JmxExporter)
            yield return Finding.Forbidden(path, "cannot be combined with jmxExporter, which uses the same port");
        else if (plugins?.Any(plugin => plugin?.Name == name) != true)
            yield return Finding.NotFound(path, Print.Value(name), "add an entry for it to spec.pluginImages");
        else if (config?.Keys.Any(key => key is "metric.reporters" or "kafka.metrics.reporters") != true)
            yield return Finding.FieldRemark(path, "has no effect until spec.config sets metric.reporters").AsWarning();
    }

    /// <param name="templates">The templates of the pods that get the plugins.</param>
    public static IEnumerable<Finding> Check(
        IReadOnlyList<PluginImage>? plugins,
        IEnumerable<PodTemplate?> templates
    ) =>
        Finding.InEach(FieldPath.Spec.Field("pluginImages"), plugins, (path, plugin) => Check(path, plugin, templates));

    private static IEnumerable<Finding> Check(FieldPath path, PluginImage plugin, IEnumerable<PodTemplate?> templates)
    {
        var image = plugin.Image ?? "";
        if (
            image.Any(char.IsWhiteSpace) || KafkaImage.Parse(image) is { HasDigest: false, Tag: null or "" or "latest" }
        )
            yield return Finding.Invalid(path.Field("image"), Print.Value(image), "a fixed tag or digest is required");

        if (
            plugin.Path is { } folder
            && (!folder.StartsWith('/') || folder.Split('/').Contains("..", StringComparer.Ordinal))
        )
            yield return Finding.Invalid(
                path.Field("path"),
                Print.Value(folder),
                "must be an absolute path without .."
            );
        else if (plugin.Delivery == PluginDelivery.InitContainer && (plugin.Path ?? "").Trim('/').Length == 0)
            yield return Finding.Required(
                path.Field("path"),
                "the directory that the init container copies, such as /plugins"
            );

        var mounts = templates.SelectMany(template => template?.ExtraVolumeMounts ?? []);
        if (mounts.Any(mount => mount?.GetString("mountPath")?.TrimEnd('/') == PluginImages.FolderOf(plugin.Name)))
            yield return Finding.Duplicate(
                path.Field("name"),
                Print.Value(plugin.Name),
                "template.extraVolumeMounts uses the directory of this plugin"
            );
    }
}
