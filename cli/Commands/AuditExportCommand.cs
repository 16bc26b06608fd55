using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka audit export</c> prints the audit log in a format that can be verified without Kafka.
/// </summary>
internal static class AuditExportCommand
{
    private static readonly HelpSections Help = new(
        """
        # Export the audit log to a file
        gitopskafka audit export > audit.jsonl

        # Verify the export without connecting to Kafka
        gitopskafka audit verify --file audit.jsonl
        """,
        """
        0  Every record that existed when the command started was exported
        2  Invalid usage, or the audit log could not be read to the end
        """
    );

    public static Command Create(CliServices services, AuditLogOptions logOptions)
    {
        var command = new DocumentedCommand(
            "export",
            "Export the audit log as JSON Lines, with the partition, offset, timestamp, key and base64 value "
                + "of each record.",
            Help
        );
        var log = new AuditLogOpener(command, services, logOptions);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var auditLog = await log.OpenAsync(cancellationToken);
                var count = 0;
                await foreach (var record in auditLog.Source.ReadSnapshotAsync(cancellationToken))
                {
                    services.Console.WriteData(FileAuditLogSource.FormatLine(record));
                    count++;
                }

                services.Console.Note($"exported {Print.Count(count, "record")}");
                return ExitCode.Success;
            }
        );
        return command;
    }
}
