using System.CommandLine;
using GitOpsKafka.Cli.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka audit</c> groups the commands that read the audit log, which records who changed what, why, and with
/// which outcome.
/// </summary>
internal static class AuditCommand
{
    private static readonly HelpSections Help = new(
        """
        # List the changes of the last 24 hours, from the installation in the cluster of the current context
        gitopskafka audit list --since 24h

        # Show the details of one change
        gitopskafka audit show 4f2a91c0

        # Verify that the audit log is intact
        gitopskafka audit verify

        # Read the event topic without Kubernetes
        gitopskafka audit list --bootstrap-servers kafka:9092
        """,
        """
        0  Success
        1  See the help of the subcommand
        2  Invalid usage, or the audit log could not be read
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("audit", "Read and verify the audit log.", Help);
        var logOptions = new AuditLogOptions(command, services, hasFile: true);
        command.ShareOptionsWith(
            AuditListCommand.Create(services, logOptions),
            AuditShowCommand.Create(services, logOptions),
            AuditStateCommand.Create(services, logOptions),
            AuditVerifyCommand.Create(services, logOptions),
            AuditFollowCommand.Create(services, logOptions),
            AuditExportCommand.Create(services, logOptions)
        );
        return command;
    }
}
