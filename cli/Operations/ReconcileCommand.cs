using System.CommandLine;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Operations;

/// <summary><c>gitopskafka reconcile</c> makes the reconciler fetch a source and plan it immediately.</summary>
internal static class ReconcileCommand
{
    private static readonly HelpSections Help = new(
        """
        # Fetch the repository of the installation now
        gitopskafka reconcile

        # Fetch the repository of a team, and wait until its changes are applied
        gitopskafka reconcile source payments -n payments --wait --timeout 10m

        # Reconcile the source that manages a topic
        gitopskafka reconcile kafkatopic/orders -n streaming
        """,
        """
        0  The newest commit is active, and nothing is blocked or missing; with --wait, the servers match it
        1  The source was not found, is not ready or is suspended, or a resource is blocked, failing or missing
        2  Invalid usage, the timeout expired, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "reconcile",
            "Fetch a source immediately, request its changes, and wait for the result.",
            Help
        );
        var wait = command.AddFlag("--wait", "Also wait until the servers match the commit or a change is stuck.");
        var timeout = command.AddOption<string>("--timeout", "The maximum time to wait.", "DURATION").WithDefault("5m");
        var output = command.AddOutput("text", "json", "yaml");
        var resource = new ResourceArguments(
            command,
            services,
            "For a resource that is not a source, its source is reconciled. Defaults to the repository "
                + "of the installation.",
            $", or to {ResourceLocator.InstallationNamespace} without RESOURCE"
        );
        command.SetAction(
            async (_, cancellationToken) =>
            {
                var limit = CommonOptions.ParseTimeout(timeout.Value);
                using var access = resource.Connect();
                var source = await new SourceSelector(services.Console, access.Api).SelectAsync(
                    resource.Read(access),
                    resource.ReadNamespace() ?? ResourceLocator.InstallationNamespace,
                    cancellationToken
                );
                if (source is null)
                    return ExitCode.Findings;
                var handler = new ReconcileHandler(services, access.Api, output.Value);
                return await handler.RunAsync(source, wait.Value, limit, cancellationToken);
            }
        );
        return command;
    }
}
