using System.Text;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using k8s.Models;

namespace GitOpsKafka.Platform.Rendering;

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

    private const string UrlVariable = "METRICS_JAR_URL";

    private const string Sha256Variable = "METRICS_JAR_SHA256";

    /// <summary>
    /// The part of a start script that loads the last matching jar of the image. A node without the jar still starts,
    /// because losing metrics is better than losing brokers. This text is part of the configuration hash.
    /// </summary>
    public const string Script = FindJar + LoadAgent;

    private const string FindJar = """
        agent=''
        for jar in $METRICS_JAR; do if [ -f "$jar" ]; then agent=$jar; fi; done

        """;

    /// <summary>
    /// Keeps the jar on the node's first volume (<c>data</c> is that of a ZooKeeper server), so that a restart does not
    /// depend on the download. The checksum is verified at every start. No failure here stops the script.
    /// </summary>
    private const string DownloadJar = $$"""
        if [ -z "$agent" ]; then
          exporter_store=${data:-/tmp}
          exporter=${FACTS_STORE:-$exporter_store}/jmx-exporter.jar
          exporter_url=${{{UrlVariable}}:-{{ExporterDownload.DefaultUrl}}}
          exporter_sum=${{{Sha256Variable}}:-{{ExporterDownload.DefaultSha256}}}
          verified() { [ -f "$exporter" ] && [ "$(sha256sum < "$exporter")" = "$exporter_sum  -" ]; }
          if ! verified && ! { mkdir -p "${exporter%/*}" && timeout 30 wget -q -O "$exporter" "$exporter_url"; }; then
            echo "start.sh: cannot download $exporter_url; set spec.metrics.jmxExporterDownload.url to a mirror" >&2
          elif verified; then
            agent=$exporter
          else
            echo "start.sh: the SHA-256 of $exporter_url is not $exporter_sum; check spec.metrics.jmxExporterDownload" >&2
          fi
          [ -n "$agent" ] || rm -f "$exporter" || true
        fi

        """;

    private const string LoadAgent = """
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
        yield return new V1EnvVar { Name = JarVariable, Value = metrics.JmxExporterJar };
        if (metrics.JmxExporterDownload is not { } download)
            yield break;
        yield return new V1EnvVar { Name = UrlVariable, Value = download.Url };
        yield return new V1EnvVar { Name = Sha256Variable, Value = download.Sha256 };
    }

    /// <summary>
    /// Adds the download of a missing jar to a start script, unless the user provides the jar under a custom path. The
    /// download is not part of the configuration hash, because a node that has its jar needs no restart for it.
    /// </summary>
    public static string AddDownload(string script, Metrics? metrics) =>
        metrics is { JmxExporterDownload: not null } or { JmxExporterJar: Metrics.DefaultJar }
            ? script.Replace(Script, FindJar + DownloadJar + LoadAgent, StringComparison.Ordinal)
            : script;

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
}
