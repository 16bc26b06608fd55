using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka audit show</c> prints the details and the events of one change.</summary>
internal static class AuditShowCommand
{
    private static readonly HelpSections Help = new(
        """
        # Show the details of a change
        gitopskafka audit show 4f2a91c0

        # Show a change as JSON, with its events exactly as they were published
        gitopskafka audit show 4f2a91c0 -o json
        """,
        """
        0  Success
        1  The change was not found, or the prefix matches several changes
        2  Invalid usage, or the audit log could not be read
        """
    );

    public static Command Create(CliServices services, AuditLogOptions logOptions)
    {
        var command = new DocumentedCommand(
            "show",
            "Show the cause, fields, effects, events and outcome of a change.",
            Help
        );
        var id = command.AddArgument("ID", "The id of the change, or a unique prefix of it.");
        var output = command.AddOutput("text", "json", "yaml");
        var log = new AuditLogOpener(command, services, logOptions);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var auditLog = await log.OpenAsync(cancellationToken);
                var prefix = id.Value;
                var contents = await AuditLogContents.ReadAsync(auditLog.Source, null, cancellationToken);
                var matches = contents
                    .Changes()
                    .Where(change => change.History.ChangeId.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
                    .ToList();
                if (matches is not [var change])
                {
                    services.Console.NoteError(
                        matches.Count == 0
                            ? $"no change id starts with {prefix}; run 'gitopskafka audit list' to list the changes"
                            : $"{matches.Count} change ids start with {prefix}; use a longer prefix:"
                    );
                    foreach (var candidate in matches.Take(10))
                        services.Console.Note($"  {candidate.History.ChangeId} {candidate.History.Resource}");
                    return ExitCode.Findings;
                }

                var events = contents.EventsOf(change.History.ChangeId).ToList();
                services.Console.WriteResult(output.Value, ChangeDocument.Of(change, events), () =>
                    ChangeLines.Of(change, events)
                );
                return ExitCode.Success;
            }
        );
        return command;
    }
}
