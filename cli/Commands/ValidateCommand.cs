using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka validate</c> reports all problems in manifests before they are applied.</summary>
internal static class ValidateCommand
{
    private static readonly HelpSections Help = new(
        """
        # Validate all manifests under the current directory
        gitopskafka validate

        # Validate a directory and a file
        gitopskafka validate topics/ clusters/orders.yaml

        # Validate one file in the context of the other manifests
        gitopskafka validate topics/orders.yaml --among .

        # Validate a Kustomize overlay or a Helm chart
        gitopskafka validate overlays/prod

        # Validate the output of another tool
        kustomize build . | gitopskafka validate -

        # Validate a directory at a Git revision
        gitopskafka validate platform/ --revision main

        # Validate a team's repository against the platform's grant and policies
        gitopskafka validate . --among ../platform --base origin/main

        # Write a SARIF report for the checks of a pull request
        gitopskafka validate -o sarif > validate.sarif
        """,
        """
        0  No errors
        1  Errors were found or, with --strict, warnings
        2  Invalid usage, or a path could not be read
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "validate",
            "Validate manifests without a cluster. To also check the rules for updates, use plan.",
            Help
        );
        var among = command.AddText(
            "--among",
            "Validate the files in the context of all manifests in this directory. "
                + "Rules can see the clusters and topics in other files, and errors that the files cause in other "
                + "files are also reported.",
            "DIR"
        );
        var namespaceOption = command.AddNamespace(
            SharedSwitches.DefaultNamespace.WithNote("If not set, every manifest must specify a namespace.").Help
        );
        var revision = command.AddRevision();
        var baseRevision = command.AddText(
            "--base",
            "Treat the resources in the directories at this Git revision as live. As in the reconciler, a violation "
                + "that they already have is then a warning.",
            "REV"
        );
        var strict = command.AddFlag("--strict", "Treat warnings as errors.");
        var output = command.AddOutput("text", "json", "yaml", "sarif", "junit");
        var paths = new PathOptions(command, services);
        var helm = new HelmFlags(command);
        command.SetAction(
            (_, cancellationToken) =>
                new ValidateHandler(services).RunAsync(
                    new ValidateRequest(
                        paths.Read(revision.Value),
                        among.Value,
                        revision.Value,
                        namespaceOption.Value,
                        strict.Value,
                        output.Value
                    )
                    {
                        Base = baseRevision.Value,
                        Helm = helm.Read(),
                        IsVerbose = command.IsVerbose,
                    },
                    cancellationToken
                )
        );
        return command;
    }
}
