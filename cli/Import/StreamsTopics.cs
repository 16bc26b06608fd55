using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Cli.Import;

/// <summary>Recognizes the topics that a Kafka Streams application creates and deletes itself. Pure.</summary>
internal static partial class StreamsTopics
{
    /// <summary>A name cannot prove who owns a topic, so these topics are imported and listed.</summary>
    /// <returns>Null if no manifest describes such a topic.</returns>
    public static string? Describe(IEnumerable<ImportedManifest> manifests)
    {
        var names = manifests
            .Where(manifest => manifest.Kind == KafkaTopic.KindName)
            .Select(manifest => manifest.Spec["topicName"]?.ToString() ?? manifest.Name)
            .Where(name => Suffixes().IsMatch(name))
            .Order(StringComparer.Ordinal)
            .ToList();
        return names.Count == 0
            ? null
            : $"These topics have the names of internal topics of Kafka Streams: {string.Join(", ", names)}. If an "
                + "application creates them, delete their manifests. Otherwise GitOpsKafka recreates them after an "
                + "application reset, and reverts the configuration that the application sets.";
    }

    /// <summary>Matches changelogs, repartition topics and the topics of foreign-key joins.</summary>
    [GeneratedRegex(
        @"-(changelog|repartition|subscription-(registration|response)(-[0-9]+)?-topic)\z",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Suffixes();
}
