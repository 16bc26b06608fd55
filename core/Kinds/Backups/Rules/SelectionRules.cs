using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>KB-11: validates the patterns that select topics and consumer groups.</summary>
internal static class SelectionRules
{
    private const string NoRegularExpression = "* is the only wildcard, and regular expressions are not supported";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "KB-11",
                Severity.Deny,
                "Name patterns can match something",
                "A pattern that matches nothing leaves data out of a backup or a restore without an error.",
                Check
            )
            .ForBackupsAndRestores(),
    ];

    /// <summary>Returns whether the text consists of the characters of topic names and asterisks.</summary>
    public static bool IsTopicPattern(string? pattern) =>
        !string.IsNullOrEmpty(pattern)
        && pattern.All(character => char.IsAsciiLetterOrDigit(character) || character is '.' or '_' or '-' or '*');

    /// <summary>Returns whether the name is that of a topic in which Kafka or the canary keeps state.</summary>
    public static bool IsInternalTopic(string? name) =>
        name
            is "__consumer_offsets"
                or "__transaction_state"
                or "__share_group_state"
                or "__cluster_metadata"
                or "__remote_log_metadata"
                or CanaryTopic.Name;

    private static IEnumerable<Finding> Check(Resource resource, RuleInput input)
    {
        var topics = FieldPath.Spec.Field("topics");
        var groups = FieldPath.Spec.Field("groups");
        if (resource is KafkaRestore restore)
            return [.. CheckTopics(topics, restore.Spec.Topics), .. CheckGroups(groups, restore.Spec.Groups)];

        var backup = ((KafkaBackup)resource).Spec;
        return
        [
            .. CheckTopics(topics, backup.Topics),
            .. CheckGroups(groups, backup.Groups),
            .. CheckTopics(FieldPath.Spec.Field("drill").Field("topics"), backup.Drill?.Topics),
        ];
    }

    private static IEnumerable<Finding> CheckTopics(FieldPath field, NameSelection? selection)
    {
        foreach (var (path, pattern, isIncluded) in PatternsOf(field, selection))
        {
            var problem = pattern switch
            {
                _ when !IsTopicPattern(pattern) => $"cannot match a topic name; {NoRegularExpression}",
                ".*" => $"matches only names that start with a dot; {NoRegularExpression}",
                "*" when !isIncluded => "excludes every topic; remove it, and list the topics under include",
                _ when isIncluded && IsInternalTopic(pattern) =>
                    "is an internal topic of Kafka, which is never copied; spec.groups selects consumer offsets",
                _ => null,
            };
            if (problem is not null)
                yield return Finding.Invalid(path, Print.Value(pattern), problem);
        }
    }

    /// <summary>A group can have any name, so text that resembles a regular expression only gets a warning.</summary>
    private static IEnumerable<Finding> CheckGroups(FieldPath field, NameSelection? selection)
    {
        foreach (var (path, pattern, _) in PatternsOf(field, selection))
        {
            if (pattern.Length == 0)
                yield return Finding.Invalid(path, Print.Value(pattern), "must not be empty; use * for all groups");
            else if (pattern == ".*" || pattern.AsSpan().ContainsAny("^$[|\\"))
                yield return Finding.FieldRemark(path, $"is matched literally; {NoRegularExpression}").AsWarning();
        }
    }

    /// <summary>Before schema validation, the lists and their items may be null.</summary>
    private static IEnumerable<(FieldPath Path, string Pattern, bool IsIncluded)> PatternsOf(
        FieldPath field,
        NameSelection? selection
    )
    {
        foreach (var (index, pattern) in (selection?.Include ?? []).Index())
            yield return (field.Field("include").Index(index), pattern ?? "", true);
        foreach (var (index, pattern) in (selection?.Exclude ?? []).Index())
            yield return (field.Field("exclude").Index(index), pattern ?? "", false);
    }
}
