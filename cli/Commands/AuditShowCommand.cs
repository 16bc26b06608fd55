using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka audit show</c> prints the details and the events of one change.</summary>
internal sealed class AuditShowCommand(Command command, CliServices services, AuditLogOptions logOptions)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "show",
        "Show the cause, fields, effects, events and outcome of a change.",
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

    private readonly Argument<string> _id = command.AddArgument(
        "ID",
        "The id of the change, or a unique prefix of it."
    );
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly AuditLogOpener _log = new(command, services, logOptions);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var auditLog = await _log.OpenAsync(cancellationToken);
        var prefix = _id.Value;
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
        services.Console.WriteResult(_output.Value, ChangeDocument.Of(change, events), () =>
            ChangeLines.Of(change, events)
        );
        return ExitCode.Success;
    }
}
