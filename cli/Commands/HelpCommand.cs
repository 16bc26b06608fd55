using System.CommandLine;
using GitOpsKafka.Cli.Usage;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka help</c> prints the same page as the <c>--help</c> option of a command.</summary>
internal sealed class HelpCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "help",
        "Show the help of a command.",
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

    private readonly Argument<string[]> _words = AddWords(command);

    public Task<int> RunAsync(CancellationToken cancellationToken)
    {
        HelpPage.Write(Find(ProgramCommand.Of(command), _words.Value ?? []), services.Console.Output);
        return Task.FromResult(ExitCode.Success);
    }

    private static Argument<string[]> AddWords(Command command)
    {
        var words = command.AddArgumentList("COMMAND", "A command, optionally followed by a subcommand.");
        words.CompletionSources.Add(context =>
        {
            var parent = context.ParseResult.RootCommandResult.Command;
            foreach (var token in context.ParseResult.CommandResult.Tokens)
                parent = CommandPath.FindSubcommand(parent, token.Value) ?? parent;
            return parent.Subcommands.Select(subcommand => subcommand.Name);
        });
        return words;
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
