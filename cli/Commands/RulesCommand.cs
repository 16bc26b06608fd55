using System.CommandLine;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka rules</c> lists the rules that the webhook, the reconciler and <c>validate</c> check.
/// </summary>
internal sealed class RulesCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "rules",
        "List the validation rules, or explain one rule.",
        """
        # List all rules
        gitopskafka rules

        # Explain the rule whose id is at the end of a message
        gitopskafka rules KT-08
        """,
        """
        0  Success
        1  The rule was not found
        2  Invalid usage
        """
    );

    private readonly Argument<string?> _id = command
        .AddOptionalArgument("ID", "The id of a rule, such as KT-08.")
        .WithCompletions(() => RuleCatalog.All.Select(rule => rule.Id).Distinct(StringComparer.Ordinal));
    private readonly Option<string> _output = command.AddOutput("table", "json", "yaml");

    public Task<int> RunAsync(CancellationToken cancellationToken) => Task.FromResult(Run(_id.Value));

    private int Run(string? id)
    {
        var rules = RuleCatalog
            .All.Where(rule => id is null || rule.Id.Equals(id, StringComparison.OrdinalIgnoreCase))
            .ToList();
        if (rules.Count == 0)
            return services.Console.Fail($"rule {id} not found; run 'gitopskafka rules' to list the rules");

        services.Console.WriteResult(_output.Value, rules, () => id is null ? Table(rules) : rules.SelectMany(Explain));
        return ExitCode.Success;
    }

    private static IEnumerable<StyledLine> Table(IReadOnlyCollection<RuleInfo> rules) =>
        TextTable.Of(
            rules,
            ("Id", rule => rule.Id),
            ("Severity", rule => new StyledText(SeverityName(rule.Severity), ToneOf(rule.Severity))),
            ("Tier", rule => $"{rule.Tier}".ToLowerInvariant()),
            ("Kinds", rule => string.Join(',', rule.Kinds)),
            ("When", rule => rule.Kinds.IsEmpty ? "" : DescribeMoment(rule.Moment)),
            ("Title", rule => rule.Title)
        );

    private static IEnumerable<StyledLine> Explain(RuleInfo rule) =>
        [
            StyledLine.Of((rule.Id, Tone.Strong), ($"  {rule.Title}", Tone.Strong)),
            StyledLine.Plain($"  {rule.Why}"),
            SeverityLine(rule),
            .. EnforcementLines(rule.Tier),
        ];

    private static StyledLine SeverityLine(RuleInfo rule)
    {
        var tone = ToneOf(rule.Severity);
        if (rule.Kinds.IsEmpty)
            return StyledLine.Of(("  ", Tone.Plain), (rule.Severity == Severity.Deny ? "error" : "warning", tone));
        var scope = $" (checked {DescribeMoment(rule.Moment)}, for {string.Join(", ", rule.Kinds)})";
        return StyledLine.Of(("  ", Tone.Plain), (SeverityPolicy.Describe(rule), tone), (scope, Tone.Plain));
    }

    private static IEnumerable<StyledLine> EnforcementLines(RuleTier tier) =>
        tier switch
        {
            RuleTier.Webhook => [],
            RuleTier.Schema => [StyledLine.Plain("  also enforced without the webhook, by the CRD")],
            RuleTier.Policy => [StyledLine.Plain("  also enforced without the webhook, by an admission policy")],
            _ => throw new System.Diagnostics.UnreachableException(),
        };

    private static string SeverityName(Severity severity) => severity == Severity.Deny ? "deny" : "warn";

    private static Tone ToneOf(Severity severity) => severity == Severity.Deny ? Tone.Error : Tone.Warning;

    private static string DescribeMoment(RuleMoment moment) =>
        moment switch
        {
            RuleMoment.State => "on create and update",
            RuleMoment.Transition => "on update",
            RuleMoment.Delete => "on delete",
            _ => throw new System.Diagnostics.UnreachableException(),
        };
}
