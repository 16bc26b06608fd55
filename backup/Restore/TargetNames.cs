using System.Text.RegularExpressions;
using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Applies and checks the renames of a restore. Pure.</summary>
internal static partial class TargetNames
{
    private static readonly string[] InternalTopics =
    [
        "__cluster_metadata",
        "__consumer_offsets",
        "__remote_log_metadata",
        "__share_group_state",
        "__transaction_state",
    ];

    /// <summary>
    /// Returns the name of a restored topic. A wildcard does not rename a schema topic, because the registry would
    /// not read it.
    /// </summary>
    public static string Of(string topic, bool isSchemaTopic, IEnumerable<TopicRename> renames) =>
        TopicRename.Apply(renames.Where(rename => !isSchemaTopic || rename.From == topic), topic);

    /// <exception cref="BackupException">A name is invalid or used twice, or a rename matches no topic.</exception>
    public static void Check(IReadOnlyList<PlannedTopic> topics, IEnumerable<TopicRename> renames)
    {
        foreach (var rename in renames)
        {
            if (rename.From.Count(character => character == '*') > 1)
                throw RestoreErrors.Invalid($"The rename of {rename.From} has several asterisks. Use at most one.");
            if (!topics.Any(topic => NamePattern.Matches(rename.From, topic.Name)))
            {
                throw RestoreErrors.Invalid(
                    $"The rename of {rename.From} matches none of the selected topics, which are "
                        + $"{RestoreErrors.List(topics.Select(topic => topic.Name))}. Correct or remove it."
                );
            }
        }

        var byMetricName = new Dictionary<string, PlannedTopic>(StringComparer.Ordinal);
        foreach (var topic in topics)
        {
            if (ProblemOf(topic.TargetName) is { } problem)
            {
                throw RestoreErrors.Invalid(
                    $"Topic {topic.Name} cannot be restored as \"{topic.TargetName}\", because {problem}. "
                        + "Choose another name."
                );
            }

            var metricName = topic.TargetName.Replace('.', '_');
            if (!byMetricName.TryAdd(metricName, topic))
                throw Collision(byMetricName[metricName], topic);
        }
    }

    private static string? ProblemOf(string name)
    {
        if (!ValidName().IsMatch(name) || name is "." or "..")
            return "a name must have 1 to 249 ASCII letters, digits, dots, underscores and hyphens";
        if (InternalTopics.Contains(name, StringComparer.Ordinal))
            return "that is an internal topic of Kafka";
        if (name == CanaryTopic.Name)
            return "that is the topic of the canary";
        if (name.StartsWith(DrillSettings.TopicPrefix, StringComparison.Ordinal))
            return $"drills delete topics whose names start with {DrillSettings.TopicPrefix}";
        return null;
    }

    private static BackupException Collision(PlannedTopic first, PlannedTopic second)
    {
        var result =
            first.TargetName == second.TargetName
                ? $"would both be restored as {first.TargetName}"
                : $"would be restored as {first.TargetName} and {second.TargetName}, which Kafka rejects because "
                    + "they differ only in dots and underscores";
        return RestoreErrors.Invalid($"Topics {first.Name} and {second.Name} {result}. Rename or exclude one of them.");
    }

    [GeneratedRegex(@"^[a-zA-Z0-9._-]{1,249}\z")]
    private static partial Regex ValidName();
}
