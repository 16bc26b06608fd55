using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka audit follow</c> prints events as they are published.</summary>
internal static class AuditFollowCommand
{
    private static readonly HelpSections Help = new(
        """
        # Stream new events
        gitopskafka audit follow

        # Stream the events of one cluster, starting one hour ago
        gitopskafka audit follow --since 1h --resource cluster/streaming/orders

        # Print the type of each new event
        gitopskafka audit follow -o json | jq .event.type
        """,
        """
        2    Invalid usage, or the audit log could not be read
        130  Interrupted with Ctrl+C
        """
    );

    public static Command Create(CliServices services, AuditLogOptions logOptions)
    {
        var command = new DocumentedCommand(
            "follow",
            "Stream events as they are published. JSON output has one line per event, and YAML output has "
                + "one document per event.",
            Help
        );
        var output = command.AddOutput("text", "json", "yaml");
        var filter = new AuditFilterOptions(command);
        var log = new AuditLogOpener(command, services, logOptions);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                var entryFilter = filter.Read(services.Time);
                using var auditLog = await log.OpenAsync(cancellationToken);
                var format = output.Value;
                await foreach (var record in auditLog.Source.FollowAsync(entryFilter.Since, cancellationToken))
                {
                    if (EventCodec.Decode(record.Bytes) is DecodedEvent.Known known)
                        Print(services.Console, new AuditLogEntry(record, known.Envelope), entryFilter, format);
                    else
                        services.Console.Warn(
                            $"skipped the record at partition {record.Partition} offset {record.Offset}: "
                                + "this version does not recognize it as an event"
                        );
                }

                return ExitCode.Success;
            }
        );
        return command;
    }

    private static void Print(CliConsole console, AuditLogEntry entry, AuditLogFilter filter, string format)
    {
        if (!filter.Matches(entry))
            return;
        if (format == "text")
            console.Write(EventLine.Of(entry.Envelope));
        else
            console.WriteData(
                format == "json"
                    ? DocumentSerializer.JsonLine(ChangeDocument.OfEvent(entry))
                    : "---\n" + DocumentSerializer.Yaml(ChangeDocument.OfEvent(entry))
            );
        console.Output.Flush();
    }
}
