using System.Collections.Immutable;

namespace GitOpsKafka.TestCluster;

/// <summary>One sample line of a metric family. Immutable.</summary>
/// <param name="Name">The sample name, including the suffix of a histogram or summary.</param>
/// <param name="Labels">The label values by name.</param>
public sealed record PrometheusSample(string Name, ImmutableSortedDictionary<string, string> Labels, double Value)
{
    /// <summary>The name and labels, which identify the sample uniquely.</summary>
    public string Series => $"{Name}{{{string.Join(',', Labels.Select(label => $"{label.Key}={label.Value}"))}}}";

    /// <summary>Formats all labels except the given one.</summary>
    public string FormatLabelsWithout(string label) =>
        string.Join(',', Labels.Remove(label).Select(pair => $"{pair.Key}={pair.Value}"));
}
