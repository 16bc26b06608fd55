using System.Diagnostics.Metrics;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>Creates the measurements of gauges that have the labels <c>namespace</c> and <c>cluster</c>.</summary>
internal static class ClusterSeries
{
    public static Measurement<double> Of(ResourceKey cluster, double value, params (string Name, string Value)[] labels)
    {
        KeyValuePair<string, object?>[] tags =
        [
            new("namespace", cluster.Namespace),
            new("cluster", cluster.Name),
            .. labels.Select(label => new KeyValuePair<string, object?>(label.Name, label.Value)),
        ];
        return new Measurement<double>(value, tags);
    }
}
