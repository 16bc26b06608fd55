using System.CommandLine;
using System.CommandLine.Invocation;

namespace GitOpsKafka.Cli.Usage;

/// <summary>Prints the <see cref="HelpPage"/> of a command for <c>--help</c>.</summary>
internal sealed class HelpPageAction : SynchronousCommandLineAction
{
    // --help works even if the rest of the command line has errors.
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        HelpPage.Write(parseResult.CommandResult.Command, parseResult.InvocationConfiguration.Output);
        return ExitCode.Success;
    }
}
