using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka audit state</c> prints the state of resources at a past time.</summary>
internal sealed class AuditStateCommand(Command command, CliServices services, AuditLogOptions logOptions)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "state",
        "Show the manifests of resources at a past time, and the commits that produced them.",
        """
        # Show a topic as it was at a point in time, with the commit and the author that produced it
        gitopskafka audit state topic/streaming/orders.v1 --at 2026-03-01T12:00:00Z

        # Show all resources of a namespace as they were 7 days ago, from an export
        gitopskafka audit state --at 7d -n streaming --file audit.jsonl -o json
        """,
        """
        0  Success
        1  The resource did not exist at that time, or the audit log does not reach back that far
        2  Invalid usage, or the audit log could not be read
        """
    );

    private readonly Argument<string?> _resource = command.AddOptionalArgument(
        "RESOURCE",
        "KIND/NAMESPACE/NAME, or KIND/NAME with --namespace. Defaults to all resources."
    );
    private readonly Option<string?> _at = command.AddText(
        "--at",
        "A timestamp, such as 2026-03-01T12:00:00Z, or a duration before now, such as 1h30m or 7d. "
            + "Defaults to now.",
        "WHEN"
    );
    private readonly Option<string?> _namespace = command.AddNamespace(
        "Show only resources in this namespace. Defaults to all namespaces."
    );
    private readonly Option<string> _output = command.AddOutput("yaml", "json");
    private readonly AuditLogOpener _log = new(command, services, logOptions);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var time = ParseTime(_at.Value, services.Time.GetUtcNow());
        var scope = _namespace.Value;
        var query = _resource.Value is { } text
            ? new PastStateQuery(time, AuditFilterOptions.ParseResource("resource", text, scope))
            : new PastStateQuery(time, Namespace: scope);
        using var auditLog = await _log.OpenAsync(cancellationToken);
        var state = await query.RunAsync(auditLog.Source, cancellationToken);
        services.Console.WriteDocument(_output.Value, state);
        return Summarize(services.Console, query, state);
    }

    private static DateTimeOffset ParseTime(string? text, DateTimeOffset now)
    {
        if (text is null)
            return now;
        var time = AuditFilterOptions.ParseTime("--at", text, now);
        if (time > now)
            throw new CommandException($"--at {text}: the time is in the future; omit --at for the current state");
        return time.ToUniversalTime();
    }

    /// <returns>The exit code.</returns>
    private static int Summarize(CliConsole console, PastStateQuery query, PastState state)
    {
        if (state.UnrecognizedRecords > 0)
            console.Warn(
                $"skipped {Print.Count(state.UnrecognizedRecords, "unrecognized record")}; "
                    + "run 'gitopskafka audit verify' to check for tampering"
            );
        foreach (var unfinished in state.Resources.Where(resource => resource.UnfinishedChangeId is not null))
            console.Warn(
                $"change {EventText.ShortId(unfinished.UnfinishedChangeId!)} of {unfinished.Resource} had started but "
                    + "not succeeded, and may have been partly applied"
            );

        if (query.Resource is not null)
        {
            var resource = state.Resources[0];
            console.Note(Describe(resource, state));
            return resource.State == Existence.Exists ? ExitCode.Success : ExitCode.Findings;
        }

        if (!state.IsCovered)
        {
            console.Note(DescribeReach(state));
            return ExitCode.Findings;
        }

        if (state.HasLostEvents)
            console.Warn("the audit log has lost its oldest events, so resources without a later change are missing");
        var existing = state.Resources.Count(resource => resource.State == Existence.Exists);
        var unknown = state.Resources.Count(resource => resource.State == Existence.Unknown);
        console.Note(
            $"{Print.Count(existing, "resource")} existed at {Durations.FormatTime(state.At)}"
                + (unknown > 0 ? $"; the state of {unknown} more is unknown" : "")
        );
        return ExitCode.Success;
    }

    private static string Describe(PastResource resource, PastState state)
    {
        var at = Durations.FormatTime(state.At);
        var since = Durations.FormatTime(resource.Since.GetValueOrDefault());
        return resource.State switch
        {
            Existence.Exists => $"{resource.Resource} at {at}, unchanged since {since}",
            Existence.Deleted => $"{resource.Resource} did not exist at {at}: it was deleted at {since}",
            Existence.Absent => $"{resource.Resource} did not exist at {at}: no change had created it",
            _ when !state.IsCovered => $"the state of {resource.Resource} is unknown: {DescribeReach(state)}",
            _ => $"the state of {resource.Resource} at {at} is unknown: the audit log does not reach back to the "
                + "change that produced it",
        };
    }

    private static string DescribeReach(PastState state) =>
        $"the audit log does not reach back to {Durations.FormatTime(state.At)}; "
        + (state.LogStart is { } start ? $"it starts at {Durations.FormatTime(start)}" : "it is empty");
}
