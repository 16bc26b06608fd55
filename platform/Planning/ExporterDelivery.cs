using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Adds the download of the JMX exporter to the start scripts of a cluster or of Connect workers. Pure.
/// </summary>
/// <remarks>
/// Pods from a release without the download keep their script until they restart for a new version, configuration or
/// jar path, or until <c>jmxExporterDownload</c> is set. An upgrade of GitOpsKafka therefore changes no object, and
/// does not make running pods contact a new host at their next start. The download is not part of the configuration
/// hash.
/// </remarks>
internal static class ExporterDelivery
{
    private static readonly string[] RestartAnnotations = [NodeAnnotations.Version, NodeAnnotations.ConfigHash];

    /// <param name="rendered">All objects of one resource.</param>
    public static ImmutableArray<KubeObject> Add(
        ImmutableArray<KubeObject> rendered,
        Metrics? metrics,
        ObservedState observed
    )
    {
        // A custom jar path means that the user provides the jar.
        if (
            metrics
            is not (
                { JmxExporter: true, JmxExporterDownload: not null }
                or { JmxExporter: true, JmxExporterJar: Metrics.DefaultJar }
            )
        )
        {
            return rendered;
        }

        var isForced = metrics.JmxExporterDownload is not null || rendered.Any(child => WillRestart(child, observed));
        return [.. rendered.Select(child => KeepsOldScript(child) ? child : WithDownload(child))];

        bool KeepsOldScript(KubeObject child) => !isForced && PredatesDownload(observed.Find(child.Key));
    }

    private static bool WillRestart(KubeObject child, ObservedState observed) =>
        child.Key.Type == ResourceType.StatefulSets
        && observed.Find(child.Key) is { } live
        && (
            Array.Exists(RestartAnnotations, name => PodAnnotation(child, name) != PodAnnotation(live, name))
            || JmxExporter.JarOf(child) != JmxExporter.JarOf(live)
        );

    private static string? PodAnnotation(KubeObject statefulSet, string name) =>
        statefulSet.At("spec", "template", "metadata", "annotations", name)?.GetString();

    private static bool PredatesDownload(KubeObject? live) =>
        ScriptOf(live)?.Contains(JmxExporter.Script, StringComparison.Ordinal) == true;

    private static KubeObject WithDownload(KubeObject child)
    {
        if (ScriptOf(child) is not { } script)
            return child;
        var json = child.ToNode();
        json["data"]![ConfigFiles.StartFile] = script.Replace(
            JmxExporter.Script,
            JmxExporter.ScriptWithDownload,
            StringComparison.Ordinal
        );
        return KubeObject.Of(child.Key.Type, json);
    }

    private static string? ScriptOf(KubeObject? configMap) => configMap?.At("data", ConfigFiles.StartFile)?.GetString();
}
