using GitOpsKafka.Cli.Commands;
using static GitOpsKafka.Tests.Unit.Docs.MarkdownPage;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/rules.md</c> from the catalog of <c>gitopskafka rules</c>.</summary>
internal static class RulesPage
{
    public static string Generate()
    {
        var page = new MarkdownPage("Rules", nameof(RulesPage));
        page.Add(
            """
            A validation message ends with a rule id, such as `[KT-08]`. This page lists every id, grouped by prefix.
            `gitopskafka rules ID` prints the same information. Some warnings become errors with a
            [validation profile](../guides/ci-checks.md#profiles-and-exceptions), and some rules that report errors also
            report warnings.
            """
        );

        // The catalog can have one entry per kind for the same rule.
        var rules = RuleCatalog
            .All.GroupBy(rule => (rule.Id, rule.Severity, rule.Moment, rule.Title, rule.Why))
            .Select(entries => entries.First() with { Kinds = [.. entries.SelectMany(rule => rule.Kinds).Distinct()] })
            .OrderBy(rule => rule.Id, StringComparer.Ordinal);
        foreach (var group in rules.GroupBy(rule => rule.Id.Split('-')[0], StringComparer.Ordinal))
        {
            page.Add($"## {group.Key}");
            page.AddTable(["Id", "Severity", "Kinds", "Checked on", "Requirement", "Explanation"], group.Select(Row));
        }

        return page.ToString();
    }

    private static string[] Row(RuleInfo rule) =>
        [
            rule.Id,
            SeverityPolicy.Describe(rule),
            string.Join(", ", rule.Kinds.Select(kind => $"[{kind}](../spec/{kind}.md)")),
            rule.Kinds.IsEmpty ? "" : Operations(rule.Moment),
            FromPlainText(rule.Title),
            FromPlainText(rule.Why),
        ];

    private static string Operations(RuleMoment moment) =>
        moment switch
        {
            RuleMoment.State => "create, update",
            RuleMoment.Transition => "update",
            RuleMoment.Delete => "delete",
            _ => throw new ArgumentOutOfRangeException(nameof(moment)),
        };
}
