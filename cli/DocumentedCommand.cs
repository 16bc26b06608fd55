using System.CommandLine;

namespace GitOpsKafka.Cli;

/// <summary>A command whose help also lists examples and exit codes.</summary>
internal sealed class DocumentedCommand(CommandHelp help) : Command(help.Name, help.Description)
{
    public CommandHelp Help { get; } = help;
}

/// <summary>What the help says about a command. Immutable.</summary>
/// <param name="Examples">Command lines, each preceded by a comment. The help lists their options first.</param>
/// <param name="ExitCodes">One line for each exit code, with its meaning.</param>
internal sealed record CommandHelp(string Name, string Description, string Examples, string ExitCodes)
{
    /// <summary>Creates the command.</summary>
    /// <param name="createAction">Adds the options and arguments to the command, and returns what runs it.</param>
    public DocumentedCommand Bind(Func<Command, ICommandAction> createAction)
    {
        var command = new DocumentedCommand(this);
        var action = createAction(command);
        command.SetAction((_, cancellationToken) => action.RunAsync(cancellationToken));
        return command;
    }
}

/// <summary>What a command does. Its fields declare the options, in the order in which the help lists them.</summary>
internal interface ICommandAction
{
    /// <returns>The <see cref="ExitCode"/>.</returns>
    Task<int> RunAsync(CancellationToken cancellationToken);
}
