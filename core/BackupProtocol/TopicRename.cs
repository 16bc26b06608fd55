using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>Gives restored topics other names. Immutable.</summary>
public sealed record TopicRename
{
    [Required, MinLength(1), MaxLength(249)]
    [Description("Name of the topic in the backup. It can contain one asterisk (*), which matches any text.")]
    public string From { get; init; } = "";

    [Required, MinLength(1), MaxLength(249)]
    [Description("Name of the restored topic. An asterisk (*) is replaced by the text that it matched in from.")]
    public string To { get; init; } = "";

    /// <summary>Returns the name that the first matching rename gives a topic, or its own name.</summary>
    public static string Apply(IEnumerable<TopicRename> renames, string topic) =>
        renames.Select(rename => Replace(rename.From, rename.To, topic)).FirstOrDefault(name => name is not null)
        ?? topic;

    /// <summary>Returns the names of all topics that would be restored as <paramref name="target"/>.</summary>
    /// <remarks>
    /// A rename from a pattern to a fixed name yields nothing, because its source is unknown. The rules reject it.
    /// </remarks>
    public static IEnumerable<string> SourcesOf(IReadOnlyList<TopicRename> renames, string target) =>
        renames
            .Select(rename => Replace(rename.To, rename.From, target))
            .OfType<string>()
            .Append(target)
            .Where(source => !source.Contains('*', StringComparison.Ordinal) && Apply(renames, source) == target)
            .Distinct(StringComparer.Ordinal);

    /// <returns>Null if the name does not match the pattern.</returns>
    private static string? Replace(string pattern, string replacement, string name)
    {
        if (!NamePattern.Matches(pattern, name))
            return null;
        var wildcard = pattern.IndexOf('*', StringComparison.Ordinal);
        if (wildcard < 0)
            return replacement;

        var suffixLength = pattern.Length - pattern.LastIndexOf('*') - 1;
        return replacement.Replace("*", name[wildcard..^suffixLength], StringComparison.Ordinal);
    }
}
