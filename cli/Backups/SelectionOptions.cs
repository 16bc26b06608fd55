using System.CommandLine;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The flags that select the topics or the groups of a backup or a restore.</summary>
/// <param name="noun">Either <c>topic</c> or <c>group</c>.</param>
internal sealed class SelectionOptions(Command command, string noun)
{
    private readonly Option<string[]> _include = command.AddOption<string[]>(
        $"--include-{noun}",
        $"Include only these {noun}s. {(noun == "topic" ? "An asterisk (*) matches any text. " : "")}Can be repeated.",
        "PATTERN"
    );
    private readonly Option<string[]> _exclude = command.AddOption<string[]>(
        $"--exclude-{noun}",
        $"Exclude these {noun}s. Can be repeated.",
        "PATTERN"
    );

    public NameSelection Read()
    {
        var (include, exclude) = (_include.Values, _exclude.Values);
        // A topic name has no comma, but a group name can.
        return noun == "topic"
            ? new NameSelection { Include = Split(include), Exclude = Split(exclude) }
            : new NameSelection { Include = include, Exclude = exclude };
    }

    /// <summary>Returns the items of comma-separated lists.</summary>
    public static string[] Split(string[] lists) => [.. lists.SelectMany(list => list.Split(','))];
}
