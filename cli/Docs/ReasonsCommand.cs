using System.CommandLine;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Docs;

/// <summary><c>gitopskafka reasons</c> explains the reasons of conditions and events.</summary>
internal sealed class ReasonsCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "reasons",
        "List the status and event reasons, or explain one reason.",
        """
        # List all reasons
        gitopskafka reasons

        # Show the meaning and the remedy of a reason
        gitopskafka reasons NameTaken
        """,
        """
        0  Success
        1  The reason was not found
        2  Invalid usage
        """
    );

    private readonly Argument<string?> _name = command
        .AddOptionalArgument("NAME", "The reason of a condition or an event, such as NameTaken.")
        .WithCompletions(Names);
    private readonly Option<string> _output = command.AddOutput("table", "json", "yaml");

    public Task<int> RunAsync(CancellationToken cancellationToken) => Task.FromResult(Run(_name.Value, _output.Value));

    private static IEnumerable<string> Names() =>
        ReasonCatalog.Load().Select(reason => reason.Name).Distinct(StringComparer.Ordinal);

    private int Run(string? name, string format)
    {
        var console = services.Console;
        var reasons = ReasonCatalog
            .Load()
            .Where(reason => name is null || reason.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            .OrderBy(reason => reason.Name, StringComparer.OrdinalIgnoreCase)
            .ToList();
        if (name is not null && reasons.Count == 0)
        {
            var remedy = WordSuggestion.FindClosest(name, Names()) is { } closest
                ? $"did you mean {closest}?"
                : $"run '{services.ProgramName} reasons' to list the reasons";
            return console.Fail($"reason {name} not found; {remedy}");
        }

        if (format != "table")
            console.WriteDocument(format, reasons);
        else if (name is null)
            console.Write(new TextTable("Name", "Category", "Meaning").Lines([.. reasons.Select(Row)]));
        else
            console.Write(reasons.SelectMany(reason => Explain(reason, services.ProgramName)));
        return ExitCode.Success;
    }

    private static ImmutableArray<StyledText> Row(ReasonEntry reason) => [reason.Name, reason.Category, reason.Meaning];

    private static IEnumerable<StyledLine> Explain(ReasonEntry reason, string programName)
    {
        var condition = reason.Condition is null ? "" : $" ({reason.Condition})";
        yield return StyledLine.Of((reason.Name, Tone.Strong), ($"  {reason.Category}{condition}", Tone.Plain));
        yield return StyledLine.Plain($"  {reason.Meaning}");
        if (reason.Remedy is not null)
            yield return StyledLine.Plain($"  Remedy: {reason.Remedy}");
        foreach (var link in reason.Links)
            yield return StyledLine.Plain($"  Details: {programName} docs {link}");
    }
}
