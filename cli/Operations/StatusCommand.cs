using System.CommandLine;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Cli.Operations;

/// <summary><c>gitopskafka status</c> explains what is blocked or failing, since when, and what to do.</summary>
internal sealed class StatusCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "status",
        "Explain what is blocked or failing, since when, and what to do.",
        """
        # Explain the state of a topic, including causes in its cluster and its source
        gitopskafka status kafkatopic/orders -n streaming

        # List everything that needs attention in all namespaces
        gitopskafka status -A
        """,
        """
        0  Nothing needs attention
        1  Something is blocked, failing, suspended, in progress, missing or unknown, or a cluster needs an action
        2  Invalid usage, or the request to the cluster failed
        """
    );

    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly ResourceArguments _resource = new(
        command,
        services,
        "Defaults to all resources in the namespace."
    );

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var access = _resource.Connect();
        var diagnoser = new ResourceDiagnoser(access.Api, services.Time);
        var format = _output.Value;
        var isAll = _allNamespaces.Value;
        if (_resource.Read(access) is not { } key)
        {
            var @namespace = isAll ? null : _resource.ReadNamespace() ?? access.Namespace;
            var findings = await diagnoser.DiagnoseAllAsync(@namespace, cancellationToken);
            // If Git declares resources in the namespace, its name is not misspelled.
            if (
                @namespace is not null
                && !findings.Exists(finding =>
                    finding.Level == StatusLevel.Error && finding.Resource.Namespace == @namespace
                )
                && await new NamespaceCheck(access.Api).IsMissingAsync(@namespace, cancellationToken)
            )
                throw new CommandException($"namespace {@namespace} does not exist; check -n, or use -A");
            return PrintAll(format, @namespace, findings);
        }

        if (isAll)
            throw new CommandException("a resource cannot be selected across all namespaces; use -n instead of -A");
        var diagnosis = await diagnoser.DiagnoseAsync(key, cancellationToken);
        services.Console.WriteResult(format, diagnosis, () => StatusLines.Of(diagnosis, services.Time.GetUtcNow()));
        return ExitCodeOf(diagnosis.Findings);
    }

    private int PrintAll(string format, string? @namespace, List<StatusFinding> findings)
    {
        var code = ExitCodeOf(findings);
        if (format != "text")
        {
            services.Console.WriteDocument(format, new { Findings = findings });
            return code;
        }

        services.Console.Write(StatusLines.Of(findings, services.Time.GetUtcNow()).Skip(1));
        if (code == ExitCode.Success)
        {
            var scope = @namespace is null ? "any namespace" : $"namespace {@namespace}";
            services.Console.Note(
                findings.Count == 0
                    ? $"nothing needs attention in {scope}"
                    : $"no problem found in {scope}, but not everything could be checked"
            );
        }

        return code;
    }

    private static int ExitCodeOf(IEnumerable<StatusFinding> findings) =>
        findings.All(finding => finding.Level == StatusLevel.Neutral) ? ExitCode.Success : ExitCode.Findings;
}
