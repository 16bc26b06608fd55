using System.CommandLine;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka completion</c> prints a shell script that calls the program for completions.</summary>
internal sealed class CompletionCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "completion",
        "Generate the completion script for a shell.",
        """
        # Load completions in bash. Add this line to ~/.bashrc
        source <(gitopskafka completion bash)

        # Load completions in zsh. Add this line to ~/.zshrc, after compinit
        source <(gitopskafka completion zsh)

        # Install completions for fish
        gitopskafka completion fish > ~/.config/fish/completions/gitopskafka.fish
        """,
        """
        0  Success
        2  Invalid usage
        """
    );

    private readonly Argument<string> _shell = command
        .AddArgument("SHELL", "The shell. One of: bash, zsh, fish.")
        .AcceptOnlyFromAmong("bash", "zsh", "fish");

    public Task<int> RunAsync(CancellationToken cancellationToken)
    {
        services.Console.WriteData(CompletionScripts.For(_shell.Value));
        return Task.FromResult(ExitCode.Success);
    }
}
