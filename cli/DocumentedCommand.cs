using System.CommandLine;

namespace GitOpsKafka.Cli;

/// <summary>A command whose help also lists examples and exit codes.</summary>
internal sealed class DocumentedCommand(string name, string description, HelpSections help) : Command(name, description)
{
    public HelpSections Help => help;
}

/// <summary>The additional sections of a command's help. Immutable.</summary>
/// <param name="Examples">Command lines, each preceded by a comment.</param>
/// <param name="ExitCodes">One line for each exit code, with its meaning.</param>
internal sealed record HelpSections(string Examples, string ExitCodes);
