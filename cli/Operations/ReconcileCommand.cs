using System.CommandLine;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Operations;

/// <summary><c>gitopskafka reconcile</c> makes the reconciler fetch a source and plan it immediately.</summary>
internal sealed class ReconcileCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "reconcile",
        "Fetch a source immediately, request its changes, and wait for the result.",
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

    private readonly Option<bool> _wait = command.AddFlag(
        "--wait",
        "Also wait until the servers match the commit or a change is stuck."
    );
    private readonly Option<string> _timeout = command
        .AddOption<string>("--timeout", "The maximum time to wait.", "DURATION")
        .WithDefault("5m");
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly ResourceArguments _resource = new(
        command,
        services,
        "For a resource that is not a source, its source is reconciled. Defaults to the repository "
            + "of the installation.",
        $", or to {ResourceLocator.InstallationNamespace} without RESOURCE"
    );

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var limit = CommonOptions.ParseTimeout(_timeout.Value);
        using var access = _resource.Connect();
        var source = await new SourceSelector(services.Console, access.Api).SelectAsync(
            _resource.Read(access),
            _resource.ReadNamespace() ?? ResourceLocator.InstallationNamespace,
            cancellationToken
        );
        if (source is null)
            return ExitCode.Findings;
        var handler = new ReconcileHandler(services, access.Api, _output.Value);
        return await handler.RunAsync(source, _wait.Value, limit, cancellationToken);
    }
}
