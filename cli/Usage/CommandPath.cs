using System.CommandLine;

namespace GitOpsKafka.Cli.Usage;

/// <summary>Navigates the command tree. Pure.</summary>
internal static class CommandPath
{
    /// <summary>Returns the words that invoke a command, such as <c>gitopskafka audit list</c>.</summary>
    public static string Of(Command command) =>
        string.Join(
            ' ',
            SelfAndAncestors(command)
                .Reverse()
                .Select(part => part is RootCommand ? ProgramCommand.StandaloneName : part.Name)
        );

    /// <summary>
    /// Returns the words that the user types to invoke a command. In the kubectl plugin, they start with
    /// <c>kubectl gitopskafka</c>.
    /// </summary>
    public static string AsTyped(Command command) => ProgramCommand.Of(command).RenameInCommandLines(Of(command));

    /// <summary>Returns the command and its parents, innermost first.</summary>
    public static IEnumerable<Command> SelfAndAncestors(Command command)
    {
        for (var current = command; current is not null; current = current.Parents.OfType<Command>().FirstOrDefault())
            yield return current;
    }

    /// <summary>Returns the subcommand with this name or alias, or null if there is none.</summary>
    public static Command? FindSubcommand(Command command, string word) =>
        command.Subcommands.FirstOrDefault(subcommand => subcommand.Name == word || subcommand.Aliases.Contains(word));

    /// <summary>Returns whether a command only groups other commands.</summary>
    public static bool NeedsSubcommand(Command command) =>
        command is RootCommand or { Subcommands.Count: > 0, Action: null };
}
