namespace GitOpsKafka.Cli.Check;

/// <summary>The metrics of one pod, in the Prometheus text format. Immutable.</summary>
internal sealed record PodMetrics(string Pod, string Text)
{
    /// <summary>The number of events in the spool that Kafka has not confirmed.</summary>
    public double Pending => ValuesOf("gitopskafka_bus_pending").Sum();

    /// <summary>The number of events that Kafka has confirmed since the process started.</summary>
    public double Confirmed => ValuesOf("gitopskafka_bus_confirmed_total").Sum();

    /// <summary>Returns the value of each series of a metric. A counter that was never increased has none.</summary>
    public IEnumerable<double> ValuesOf(string metric)
    {
        foreach (var line in Text.Split('\n'))
        {
            if (line.Split(['{', ' '], 2)[0] != metric)
                continue;
            // The value follows the labels, and may be followed by a timestamp.
            var start = Math.Max(line.LastIndexOf('}') + 1, metric.Length);
            if (double.TryParse(line[start..].Trim().Split(' ')[0], CultureInfo.InvariantCulture, out var value))
                yield return value;
        }
    }
}
