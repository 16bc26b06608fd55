using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka audit follow</c> prints events as they are published.</summary>
internal sealed class AuditFollowCommand(Command command, CliServices services, AuditLogOptions logOptions)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "follow",
        "Stream events as they are published. JSON output has one line per event, and YAML output has "
            + "one document per event.",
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

    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly AuditFilterOptions _filter = new(command);
    private readonly AuditLogOpener _log = new(command, services, logOptions);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var entryFilter = _filter.Read(services.Time);
        using var auditLog = await _log.OpenAsync(cancellationToken);
        var format = _output.Value;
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
