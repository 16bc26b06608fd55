using System.CommandLine;
using System.Runtime.InteropServices;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Install;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka version</c> prints the version of the program and of its API.</summary>
internal static class VersionCommand
{
    private static readonly HelpSections Help = new(
        "# Print the version and build details as JSON\ngitopskafka version -o json",
        "0  Success"
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("version", "Print the client version and the supported API version.", Help);
        var output = command.AddOutput("text", "json", "yaml");
        command.SetAction(_ =>
        {
            services.Console.WriteResult(output.Value, Document(), () =>
                [StyledLine.Plain($"gitopskafka {ProductVersion.Number} ({ResourceKinds.ApiVersion})")]
            );
            return ExitCode.Success;
        });
        return command;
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
