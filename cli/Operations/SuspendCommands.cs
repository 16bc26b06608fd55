using System.CommandLine;

namespace GitOpsKafka.Cli.Operations;

/// <summary>
/// <c>gitopskafka suspend</c> and <c>gitopskafka resume</c> stop and continue the reconciliation of a source or of one
/// resource.
/// </summary>
internal static class SuspendCommands
{
    private static readonly HelpSections SuspendHelp = new(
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

    private static readonly HelpSections ResumeHelp = new(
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

    public static Command CreateSuspend(CliServices services) =>
        Configure(
            new DocumentedCommand(
                "suspend",
                "Suspend a source or one resource. Until you resume it, no commit is applied and no drift is reverted.",
                SuspendHelp
            ),
            services,
            shouldSuspend: true
        );

    public static Command CreateResume(CliServices services) =>
        Configure(
            new DocumentedCommand("resume", "Resume a suspended source or resource.", ResumeHelp),
            services,
            shouldSuspend: false
        );

    private static DocumentedCommand Configure(DocumentedCommand command, CliServices services, bool shouldSuspend)
    {
        var resource = new ResourceArguments(command, services);
        var output = command.AddOutput("text", "json", "yaml");
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var access = resource.Connect();
                var handler = new SuspendHandler(services.Console, access.Api, output.Value);
                return await handler.RunAsync(resource.Read(access)!, shouldSuspend, cancellationToken);
            }
        );
        return command;
    }
}
