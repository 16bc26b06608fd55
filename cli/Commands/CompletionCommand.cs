using System.CommandLine;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka completion</c> prints a shell script that calls the program for completions.</summary>
internal static class CompletionCommand
{
    private static readonly HelpSections Help = new(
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

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("completion", "Generate the completion script for a shell.", Help);
        var shell = command.AddArgument("SHELL", "The shell. One of: bash, zsh, fish.");
        shell.AcceptOnlyFromAmong("bash", "zsh", "fish");
        command.SetAction(_ =>
        {
            services.Console.WriteData(CompletionScripts.For(shell.Value));
            return ExitCode.Success;
        });
        return command;
    }
}
