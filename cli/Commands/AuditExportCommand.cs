using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka audit export</c> prints the audit log in a format that can be verified without Kafka.
/// </summary>
internal sealed class AuditExportCommand(Command command, CliServices services, AuditLogOptions logOptions)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "export",
        "Export the audit log as JSON Lines, with the partition, offset, timestamp, key and base64 value "
            + "of each record.",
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

    private readonly AuditLogOpener _log = new(command, services, logOptions);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var auditLog = await _log.OpenAsync(cancellationToken);
        var count = 0;
        await foreach (var record in auditLog.Source.ReadSnapshotAsync(cancellationToken))
        {
            services.Console.WriteData(FileAuditLogSource.FormatLine(record));
            count++;
        }

        services.Console.Note($"exported {Print.Count(count, "record")}");
        return ExitCode.Success;
    }
}
