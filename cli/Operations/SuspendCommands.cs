using System.CommandLine;

namespace GitOpsKafka.Cli.Operations;

/// <summary>
/// <c>gitopskafka suspend</c> and <c>gitopskafka resume</c> stop and continue the reconciliation of a source or of one
/// resource.
/// </summary>
internal sealed class SuspendCommands(Command command, CliServices services, bool shouldSuspend) : ICommandAction
{
    public static readonly CommandHelp SuspendHelp = new(
        "suspend",
        "Suspend a source or one resource. Until you resume it, no commit is applied and no drift is reverted.",
        """
        # Keep a manual change of one topic, and apply no commits to that topic
        gitopskafka suspend kafkatopic/orders -n streaming

        # Stop applying the commits of a source
        gitopskafka suspend source platform -n gitopskafka
        """,
        """
        0  The resource is suspended
        1  The resource was not found
        2  Invalid usage, or the request to the cluster failed
        """
    );

    public static readonly CommandHelp ResumeHelp = new(
        "resume",
        "Resume a suspended source or resource.",
        """
        # Apply the blocked changes of a topic, and revert its drift
        gitopskafka resume kafkatopic/orders -n streaming

        # Apply the commits of a source again
        gitopskafka resume source platform -n gitopskafka
        """,
        """
        0  The resource is not suspended
        1  The resource was not found, or its manifest still suspends it
        2  Invalid usage, or the request to the cluster failed
        """
    );

    private readonly ResourceArguments _resource = new(command, services);
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var access = _resource.Connect();
        var handler = new SuspendHandler(services.Console, access.Api, _output.Value);
        return await handler.RunAsync(_resource.Read(access)!, shouldSuspend, cancellationToken);
    }
}
