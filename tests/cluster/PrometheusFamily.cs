namespace GitOpsKafka.TestCluster;

/// <summary>A metric family: all samples of one metric, with its type and help text. Not thread-safe.</summary>
public sealed class PrometheusFamily(string name)
{
    private static readonly string[] Suffixes = ["_bucket", "_sum", "_count"];

    /// <summary>The name of the metric, which is a prefix of the names of its samples.</summary>
    public string Name => name;

    /// <summary>The metric type: counter, gauge, histogram, summary or untyped.</summary>
    public string Type { get; internal set; } = "untyped";

    /// <summary>The help text, or null if there is no HELP line.</summary>
    public string? Help { get; internal set; }

    /// <summary>The samples, in the order of the input.</summary>
    public List<PrometheusSample> Samples { get; } = [];

    internal bool HasType { get; set; }

    /// <summary>Returns whether a sample with this name belongs to the family.</summary>
    internal bool Owns(string sampleName) =>
        sampleName == name
        || (
            Type switch
            {
                "histogram" => Suffixes,
                "summary" => Suffixes[1..],
                _ => [],
            }
        ).Any(suffix => sampleName == name + suffix);

    /// <summary>Validates the samples.</summary>
    /// <exception cref="FormatException">The samples are inconsistent with the type or with each other.</exception>
    internal void Validate()
    {
        if (Type == "counter" && Samples.Find(sample => !(sample.Value >= 0)) is { } negative)
            throw new FormatException($"counter {negative.Series} is {negative.Value}");
        if (
            Type == "summary"
            && Samples.Find(sample => sample.Name == name && !sample.Labels.ContainsKey("quantile")) is { } plain
        )
            throw new FormatException($"summary {plain.Series} has no quantile");
        if (Type == "histogram")
            ValidateHistogram();
    }

    private void ValidateHistogram()
    {
        if (Samples.Find(sample => sample.Name == name) is { } plain)
            throw new FormatException($"histogram has a plain sample {plain.Series}");
        if (
            Samples.Find(sample => sample.Name == name + "_bucket" && !sample.Labels.ContainsKey("le")) is
            { } withoutBound
        )
            throw new FormatException($"bucket {withoutBound.Series} has no bound");
        foreach (var series in Samples.GroupBy(sample => sample.FormatLabelsWithout("le"), StringComparer.Ordinal))
            ValidateSeries(series.Key, [.. series]);
    }

    private void ValidateSeries(string labels, List<PrometheusSample> samples)
    {
        var buckets = samples
            .Where(sample => sample.Name == name + "_bucket")
            .Select(sample => (Bound: PrometheusText.ParseNumber(sample.Labels["le"]), sample.Value))
            .ToList();
        if (
            samples.Count(sample => sample.Name == name + "_sum") != 1
            || samples.Find(sample => sample.Name == name + "_count") is not { } count
        )
            throw new FormatException($"histogram {name}{{{labels}}} has no sum or count");
        if (buckets.Count == 0 || !double.IsPositiveInfinity(buckets[^1].Bound))
            throw new FormatException($"the last bucket of histogram {name}{{{labels}}} is not +Inf");
        if (
            buckets
                .Zip(buckets.Skip(1))
                .Any(pair => !(pair.First.Bound < pair.Second.Bound) || !(pair.First.Value <= pair.Second.Value))
        )
            throw new FormatException($"buckets of histogram {name}{{{labels}}} are not cumulative");
        if (!buckets[^1].Value.Equals(count.Value))
            throw new FormatException(
                $"histogram {name}{{{labels}}} counts {count.Value}, its last bucket {buckets[^1].Value}"
            );
    }
}
