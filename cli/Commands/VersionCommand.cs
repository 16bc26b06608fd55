using System.CommandLine;
using System.Runtime.InteropServices;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka version</c> prints the version of the program and of its API.</summary>
internal sealed class VersionCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "version",
        "Print the client version and the supported API version.",
        "# Print the version and build details as JSON\ngitopskafka version -o json",
        "0  Success"
    );

    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");

    public Task<int> RunAsync(CancellationToken cancellationToken)
    {
        services.Console.WriteResult(_output.Value, Document(), () =>
            [StyledLine.Plain($"gitopskafka {ProductVersion.Number} ({ResourceKinds.ApiVersion})")]
        );
        return Task.FromResult(ExitCode.Success);
    }

    private static object Document() =>
        new
        {
            ProductVersion.Number,
            ProductVersion.Commit,
            Api = ResourceKinds.ApiVersion,
            Runtime = RuntimeInformation.FrameworkDescription,
            Platform = RuntimeInformation.RuntimeIdentifier,
        };
}
