using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace GitOpsKafka.Cli;

/// <summary>Prints the default help, followed by the examples and exit codes of the command.</summary>
internal sealed class DocumentedHelpAction(HelpAction defaultHelp) : SynchronousCommandLineAction
{
    // --help works even if the rest of the command line has errors.
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var code = defaultHelp.Invoke(parseResult);
        if (parseResult.CommandResult.Command is DocumentedCommand command)
            Write(parseResult.InvocationConfiguration.Output, command.Help);
        return code;
    }

    private static void Write(TextWriter output, HelpSections help)
    {
        Write(output, "Examples:", help.Examples);
        Write(output, "Exit codes:", help.ExitCodes);
    }

    private static void Write(TextWriter output, string title, string text)
    {
        output.WriteLine(title);
        foreach (var line in text.Split('\n'))
            output.WriteLine("  " + line);
        output.WriteLine();
    }
}
