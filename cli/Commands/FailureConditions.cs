using System.CommandLine;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Cli.Commands;

/// <summary>The values of <c>plan --fail-on</c>. Pure.</summary>
internal static class FailureConditions
{
    /// <summary>
    /// Drift that is only reported is blocked too, but it would fail every pull request. A removal cannot be approved
    /// before its push.
    /// </summary>
    private static readonly (string Name, Func<Plan, PlanNotices, bool> IsMet)[] All =
    [
        ("denied", (_, notices) => notices.Denials.Count + notices.Rejections.Count > 0),
        ("blocked", (plan, _) =>
            plan.Changes.Any(change =>
                change is { Blocked: { } block, IsScheduled: false, Cause: not Cause.FromDrift }
                && !OrderingBlocks.Contain(block)
                && (change.Operation, block.Code) != (ChangeOperation.Delete, NeededApproval.Code)
            )
        ),
        ("data-loss", (plan, notices) => notices.MayLoseData || HasRisk(plan, RiskClass.DataLoss)),
        ("durability", (plan, _) => HasRisk(plan, RiskClass.Durability)),
        ("skipped-records", (plan, _) => HasRisk(plan, RiskClass.SkippedRecords)),
        ("open-access", (plan, _) => HasRisk(plan, RiskClass.OpenAccess)),
        ("access-loss", (plan, _) => HasRisk(plan, RiskClass.AccessLoss)),
        ("availability", (plan, _) => HasRisk(plan, RiskClass.Availability)),
        ("restart", (plan, _) => HasRisk(plan, RiskClass.Restart)),
        ("warning", (_, notices) => notices.Warnings.Count > 0),
        ("unknown", (_, notices) => notices.Unknown.Count > 0),
        ("unchecked", (_, notices) => notices.Unchecked.Count > 0),
    ];

    private static string Names => string.Join(", ", All.Select(condition => condition.Name));

    public static Option<string[]> AddOption(Command command) =>
        command.AddOption<string[]>(
            "--fail-on",
            $"Exit with 3 if the plan meets one of these conditions, separated by commas: {Names}.",
            "CONDITIONS"
        );

    /// <exception cref="CommandException">A name is unknown, or its condition can never be met.</exception>
    public static IReadOnlyList<string> Parse(string[]? values, bool withKafka)
    {
        var names = (values ?? []).SelectMany(value => value.Split(',', StringSplitOptions.TrimEntries)).ToList();
        if (!withKafka && names.Contains("unknown"))
            throw new CommandException("--fail-on unknown: add --with-kafka, because plan otherwise queries no server");
        return names.Find(name => !Array.Exists(All, condition => condition.Name == name)) is { } unknown
            ? throw new CommandException($"--fail-on {unknown}: expected one or more of {Names}")
            : names;
    }

    /// <summary>Returns those of the selected conditions that a plan meets.</summary>
    public static List<string> FindMet(IReadOnlyList<string> selected, Plan plan, PlanNotices notices) =>
        [
            .. All.Where(condition => selected.Contains(condition.Name) && condition.IsMet(plan, notices))
                .Select(condition => condition.Name),
        ];

    /// <summary>A blocked change counts unless it is drift, because it is applied as soon as its block ends.</summary>
    private static bool HasRisk(Plan plan, RiskClass risk) =>
        plan
            .Changes.Where(change => change is not { Blocked: not null, Cause: Cause.FromDrift })
            .SelectMany(change => change.Hazards)
            .Any(hazard => hazard.Risk == risk);
}
