using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka audit list</c> prints one line for each change, oldest first.</summary>
internal sealed class AuditListCommand(Command command, CliServices services, AuditLogOptions logOptions)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "list",
        "List changes with their time, resource, author and outcome.",
        """
        # List the changes of the last 7 days
        gitopskafka audit list --since 7d

        # List the changes of one topic
        gitopskafka audit list --resource topic/streaming/orders.v1

        # List the changes of one commit as JSON
        gitopskafka audit list --commit 1f3e5a7 -o json

        # List the changes that are in progress or stuck
        gitopskafka audit list --open

        # Also list rejected commits and denied requests
        gitopskafka audit list --include-rejected
        """,
        """
        0  Success
        2  Invalid usage, or the audit log could not be read
        """
    );

    private readonly Option<bool> _open = command.AddFlag("--open", "Show only changes that have no outcome yet.");
    private readonly Option<bool> _rejected = command.AddFlag(
        "--include-rejected",
        "Also show rejected commits, and requests that the webhook denied."
    );
    private readonly Option<string> _output = command.AddOutput("table", "json", "yaml", "name");
    private readonly AuditFilterOptions _filter = new(command);
    private readonly AuditLogOpener _log = new(command, services, logOptions);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var includesRejected = _rejected.Value;
        if (includesRejected && (_open.Value || _output.Value == "name"))
            throw new CommandException(
                "--include-rejected cannot be used with --open or -o name, because a rejection is not a change"
            );
        var entryFilter = _filter.Read(services.Time);
        using var auditLog = await _log.OpenAsync(cancellationToken);
        var contents = await AuditLogContents.ReadAsync(auditLog.Source, entryFilter.Since, cancellationToken);
        if (entryFilter.Since is not null)
        {
            // The commit of a change is unknown until its request has been read.
            var anyCommit = entryFilter with { Commit = null };
            contents = await contents.WithRequestsAsync(auditLog.Source, anyCommit.Matches, cancellationToken);
        }

        var changes = contents
            .Changes()
            .Where(change => entryFilter.Matches(change) && (!_open.Value || change.IsOpen))
            .ToList();
        var rejections = includesRejected
            ? RejectionSummary.In(contents.Entries).Where(entryFilter.Matches).ToList()
            : [];
        var console = services.Console;
        var format = _output.Value;
        if (format == "table")
            console.Write(ChangeTable.Lines(changes, rejections));
        else if (format == "name")
            console.Write(changes.Select(change => StyledLine.Plain(change.History.ChangeId)));
        else
            console.WriteDocument(format, ToDocuments(changes, rejections));
        if (contents.UnrecognizedRecords > 0)
            console.Warn(
                $"skipped {Print.Count(contents.UnrecognizedRecords, "unrecognized record")}; "
                    + "run 'gitopskafka audit verify' to check for tampering"
            );
        var summary = $"{Print.Count(changes.Count, "change")}, {changes.Count(change => change.IsOpen)} open";
        console.Note(includesRejected ? $"{summary}; {rejections.Count} rejected or denied" : summary);
        return ExitCode.Success;
    }

    private static IEnumerable<object> ToDocuments(List<ChangeSummary> changes, List<RejectionSummary> rejections) =>
        changes
            .Select(change => (change.Time, Document: ChangeDocument.Of(change)))
            .Concat(rejections.Select(rejection => (rejection.Time, Document: (object)rejection)))
            .OrderBy(entry => entry.Time)
            .Select(entry => entry.Document);
}
