using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// Configures the JMX exporter in a node's JVM. The exporter reloads its configuration when the file changes, so
/// changing its rules needs no restart.
/// </summary>
internal static class JmxExporter
{
    public const int Port = 9404;

    public const string PortName = "metrics";

    /// <summary>The name of the configuration file in the ConfigMap.</summary>
    public const string File = "jmx-exporter.yaml";

    private const string JarVariable = "METRICS_JAR";

    private const string DownloadedJar = "/tmp/jmx-exporter.jar";

    /// <summary>
    /// The part of a start script that loads the last matching jar. A node without the jar still starts, because losing
    /// metrics is better than losing brokers. This text is part of the configuration hash.
    /// </summary>
    public const string Script = """
        agent=''
        for jar in $METRICS_JAR; do if [ -f "$jar" ]; then agent=$jar; fi; done
        if [ -n "$agent" ]; then
          export KAFKA_OPTS="$KAFKA_OPTS -javaagent:$agent=9404:/etc/kafka-config/jmx-exporter.yaml"
        else
          echo "start.sh: there is no JMX exporter at $METRICS_JAR; this node serves without metrics" >&2
        fi

        """;

    /// <summary>Returns the environment variables that the start script reads; none if the exporter is off.</summary>
    public static IEnumerable<V1EnvVar> Environment(Metrics? metrics)
    {
        if (metrics is not { JmxExporter: true })
            yield break;
        // A jar in the image takes precedence.
        var jars = IsDownloaded(metrics) ? $"{DownloadedJar} {metrics.JmxExporterJar}" : metrics.JmxExporterJar;
        yield return new V1EnvVar { Name = JarVariable, Value = jars };
    }

    /// <summary>Returns the download of the jar; none if the exporter is off, or the user provides the jar.</summary>
    /// <param name="cacheFolder">
    /// The folder on a volume that keeps the jar, so that a restart does not depend on the server; null for none.
    /// </param>
    public static IEnumerable<Download> Downloads(Metrics? metrics, string? cacheFolder)
    {
        if (metrics is not { JmxExporter: true } || !IsDownloaded(metrics))
            yield break;
        var source = metrics.JmxExporterDownload ?? new ExporterDownload();
        yield return new Download("the JMX exporter", source.Url, DownloadedJar)
        {
            Sha256 = source.Sha256,
            Cache = cacheFolder is null ? null : $"{cacheFolder}/jmx-exporter.jar",
            IsOptional = true,
        };
    }

    /// <summary>
    /// Returns the exporter configuration, which selects and names the metrics. A custom configuration is written as
    /// JSON, which is valid YAML.
    /// </summary>
    /// <param name="defaultRules">The configuration to use if the manifest has none.</param>
    public static string RenderConfig(Metrics? metrics, string defaultRules) =>
        metrics?.JmxExporterConfig is { } customConfig
            ? Encoding.UTF8.GetString(CanonicalJson.Write(customConfig.Json)) + "\n"
            : defaultRules;

    /// <summary>Returns whether the exporter, or a plugin in its place, listens on <see cref="Port"/>.</summary>
    public static bool UsesPort(Metrics? metrics) => metrics is { JmxExporter: true } or { ReporterPlugin: not null };

    /// <summary>Returns the annotations with which many Prometheus installations discover pods.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Annotations(Metrics? metrics) =>
        !UsesPort(metrics)
            ? []
            :
            [
                KeyValuePair.Create("prometheus.io/scrape", "true"),
                KeyValuePair.Create("prometheus.io/port", $"{Port}"),
                KeyValuePair.Create("prometheus.io/path", "/metrics"),
            ];

    private static bool IsDownloaded(Metrics metrics) =>
        metrics is { JmxExporterDownload: not null } or { JmxExporterJar: Metrics.DefaultJar };
}
