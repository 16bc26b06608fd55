using System.Text.RegularExpressions;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Determines which topics and groups a mirror copies, and what they are called in the target. The connectors and the
/// status both use it, so that the lag covers exactly the copied topics. Pure.
/// </summary>
public static class MirrorSelection
{
    /// <summary>The topics that MirrorMaker never copies. Source: ReplicationPolicy.isInternalTopic in 4.0.</summary>
    private static readonly string[] InternalTopics = ["__*", ".*", "mm2*.internal", "*.checkpoints.internal"];

    /// <summary>
    /// The topics of other servers, whose records would be merged into those of the same server in the target. They are
    /// copied only if the include list has exactly this entry.
    /// </summary>
    private static readonly string[] ServerTopics = ["_schemas", "_confluent*", "_redpanda*", "gitopskafka.changes"];

    private static readonly string[] InternalGroups = ["__*", "console-consumer-*"];

    public static NameSelection TopicsOf(KafkaMirror mirror, MirrorConnection connection)
    {
        // A prefixed topic that came from the target would be copied in a circle.
        var target = TargetAliasOf(mirror, connection);
        string[] cycles = mirror.Spec.Naming == MirrorNaming.Prefixed ? [$"{target}.*", $"*.{target}.*"] : [];
        var topics = mirror.Spec.Topics;
        var serverTopics = ServerTopics.Except(topics.Include, StringComparer.Ordinal);
        return topics with
        {
            Exclude = [.. topics.Exclude, .. InternalTopics, .. serverTopics, .. connection.StorageTopics, .. cycles],
        };
    }

    /// <summary>Returns whether a running connector copies a topic. Its lists come from <see cref="ToRegexList"/>.</summary>
    public static bool IsCopiedBy(ConnectorView connector, string topic)
    {
        return Matches("topics") && !Matches("topics.exclude");

        bool Matches(string key) =>
            connector.Config.GetValueOrDefault(key) is { } list
            && Regex.IsMatch(topic, $"^({list.Replace(',', '|')})$", RegexOptions.None, TimeSpan.FromSeconds(1));
    }

    public static NameSelection GroupsOf(KafkaMirror mirror) =>
        mirror.Spec.Groups with
        {
            Exclude = [.. mirror.Spec.Groups.Exclude, .. InternalGroups],
        };

    /// <summary>Returns the groups whose offsets the mirror sets in the target.</summary>
    public static NameSelection SyncedGroupsOf(KafkaMirror mirror) =>
        MirrorSettings.SyncsGroups(mirror.Spec) ? GroupsOf(mirror) : new NameSelection { Exclude = ["*"] };

    /// <summary>
    /// Returns the name of a copied topic in the target. IdentityReplicationPolicy also adds the prefix to a name that
    /// looks like a heartbeat topic.
    /// </summary>
    public static string TargetNameOf(KafkaMirror mirror, string topic) =>
        mirror.Spec.Naming == MirrorNaming.Prefixed || topic.EndsWith("heartbeats", StringComparison.Ordinal)
            ? $"{mirror.SourceAlias}.{topic}"
            : topic;

    /// <summary>Returns the names in the source for which <see cref="TargetNameOf"/> returns a name.</summary>
    internal static IEnumerable<string> SourceNamesOf(KafkaMirror mirror, string name)
    {
        var prefix = $"{mirror.SourceAlias}.";
        string[] candidates = name.StartsWith(prefix, StringComparison.Ordinal)
            ? [name, name[prefix.Length..]]
            : [name];
        return candidates.Where(source => TargetNameOf(mirror, source) == name);
    }

    /// <summary>
    /// Returns the name of the target in MirrorMaker. With equal aliases, MirrorMaker would take every topic for a
    /// cycle and copy nothing.
    /// </summary>
    internal static string TargetAliasOf(KafkaMirror mirror, MirrorConnection connection)
    {
        var alias = connection.Target.Replace('.', '-');
        return alias == mirror.SourceAlias ? $"{alias}-target" : alias;
    }

    /// <summary>
    /// Converts name patterns to MirrorMaker's comma-separated list of Java regular expressions. Punctuation becomes a
    /// Unicode escape, so a name cannot add a list item, a regular expression or a config provider reference.
    /// </summary>
    internal static string ToRegexList(IEnumerable<string> patterns) =>
        string.Join(',', patterns.Distinct(StringComparer.Ordinal).Select(ToRegex));

    private static string ToRegex(string pattern)
    {
        var regex = new StringBuilder();
        foreach (var character in pattern)
        {
            regex.Append(
                character switch
                {
                    '*' => ".*",
                    '.' => @"\.",
                    '-' or '_' => character.ToString(),
                    _ when char.IsAsciiLetterOrDigit(character) => character.ToString(),
                    _ => $"\\u{(int)character:x4}",
                }
            );
        }

        return regex.ToString();
    }
}
