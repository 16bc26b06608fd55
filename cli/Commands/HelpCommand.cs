using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Usage;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka help</c> prints the same page as the <c>--help</c> option of a command.</summary>
internal static class HelpCommand
{
    private static readonly HelpSections Help = new(
        """
        # Show the help of a command
        gitopskafka help plan

        # Show the help of a subcommand
        gitopskafka help audit list
        """,
        """
        0  Success
        2  The command does not exist
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("help", "Show the help of a command.", Help);
        var words = command.AddArgumentList("COMMAND", "A command, optionally followed by a subcommand.");
        words.CompletionSources.Add(context =>
        {
            var parent = context.ParseResult.RootCommandResult.Command;
            foreach (var token in context.ParseResult.CommandResult.Tokens)
                parent = CommandPath.FindSubcommand(parent, token.Value) ?? parent;
            return parent.Subcommands.Select(subcommand => subcommand.Name);
        });
        command.SetAction(parsed =>
        {
            HelpPage.Write(
                Find(parsed.RootCommandResult.Command, parsed.GetValue(words) ?? []),
                services.Console.Output
            );
            return ExitCode.Success;
        });
        return command;
    }

    private static Command Find(Command command, string[] words)
    {
        foreach (var word in words)
        {
            command = CommandPath.FindSubcommand(command, word)
                ?? throw new CommandException($"unknown command {word}{UsageErrors.Suggestion(word, command)}");
        }

        return command;
    }
}
