using System.CommandLine;

namespace GitOpsKafka.Cli.Usage;

/// <summary>Navigates the command tree. Pure.</summary>
internal static class CommandPath
{
    /// <summary>Returns the words that invoke a command, such as <c>gitopskafka audit list</c>.</summary>
    public static string Of(Command command) =>
        string.Join(
            ' ',
            SelfAndAncestors(command).Reverse().Select(part => part is RootCommand ? "gitopskafka" : part.Name)
        );

    /// <summary>Returns the command and its parents, innermost first.</summary>
    public static IEnumerable<Command> SelfAndAncestors(Command command)
    {
        for (var current = command; current is not null; current = current.Parents.OfType<Command>().FirstOrDefault())
            yield return current;
    }

    /// <summary>Returns the subcommand with this name or alias, or null if there is none.</summary>
    public static Command? FindSubcommand(Command command, string word) =>
        command.Subcommands.FirstOrDefault(subcommand => subcommand.Name == word || subcommand.Aliases.Contains(word));
}
