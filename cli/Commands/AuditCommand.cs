using System.CommandLine;
using GitOpsKafka.Cli.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka audit</c> groups the commands that read the audit log, which records who changed what, why, and with
/// which outcome.
/// </summary>
internal static class AuditCommand
{
    private static readonly CommandHelp Help = new(
        "audit",
        "Read and verify the audit log.",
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
        var group = new DocumentedCommand(Help);
        var logOptions = new AuditLogOptions(group, services, hasFile: true);
        group.ShareOptionsWith(
            AuditListCommand.Help.Bind(command => new AuditListCommand(command, services, logOptions)),
            AuditShowCommand.Help.Bind(command => new AuditShowCommand(command, services, logOptions)),
            AuditStateCommand.Help.Bind(command => new AuditStateCommand(command, services, logOptions)),
            AuditVerifyCommand.Help.Bind(command => new AuditVerifyCommand(command, services, logOptions)),
            AuditFollowCommand.Help.Bind(command => new AuditFollowCommand(command, services, logOptions)),
            AuditExportCommand.Help.Bind(command => new AuditExportCommand(command, services, logOptions))
        );
        return group;
    }
}
