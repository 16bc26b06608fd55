using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Cli.Output;

/// <summary>What every format of a plan reports besides its changes. Immutable.</summary>
/// <param name="Denials">What the admission webhook will deny.</param>
/// <param name="Warnings">The warnings of the rules for the resources that the plan changes.</param>
/// <param name="Unknown">The servers whose query failed, each with the cause.</param>
internal sealed record PlanNotices(
    IReadOnlyList<string> Denials,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<string> Unknown
)
{
    /// <summary>What the servers report about the changes. Empty without <c>--with-kafka</c>.</summary>
    public IReadOnlyDictionary<ResourceKey, ChangePreview> Previews { get; init; } =
        new Dictionary<ResourceKey, ChangePreview>();

    /// <summary>The risks and the rejections that the plan cannot rule out without the response of a server.</summary>
    public IReadOnlyList<string> Unchecked { get; init; } = [];

    /// <summary>Whether one of <see cref="Unchecked"/> is an edit that may release a blocked loss of data.</summary>
    public bool MayLoseData { get; init; }

    /// <summary>What the servers will reject, sorted by resource.</summary>
    public IReadOnlyList<(string Server, string Text)> Rejections =>
        [
            .. from entry in Previews
            where entry.Value.Rejection is not null
            orderby entry.Key
            select (entry.Value.Server, $"{entry.Key}: {entry.Value.Rejection}"),
        ];

    /// <summary>What limits or delays the plan. A note meets no condition of <c>--fail-on</c>.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Those of the <see cref="Warnings"/> that the plan does not cause, which are only counted.</summary>
    public IReadOnlyList<string> CountedWarnings { get; init; } = [];

    public IEnumerable<string> ListedWarnings => Warnings.Except(CountedWarnings, StringComparer.Ordinal);

    /// <summary>The line that stands for the <see cref="CountedWarnings"/>; null if there are none.</summary>
    public string? WarningCount =>
        CountedWarnings.Count == 0
            ? null
            : $"{Print.Count(CountedWarnings.Count, "warning")} that this plan does not cause (listed with --details)";

    /// <summary>Only some formats list them, so they are computed when they are read.</summary>
    public IEnumerable<FollowUp> FollowUps { get; init; } = [];

    /// <summary>The commit that stands in for the live state; null for a live plan.</summary>
    public string? Base { get; init; }

    public static PlanNotices Of(
        Plan plan,
        Revision revision,
        ObservedState observed,
        IReadOnlyList<string> unknown,
        IReadOnlyDictionary<ResourceKey, ChangePreview> previews
    )
    {
        var admission = new AdmissionPreview(plan, observed, revision.Commit.Time);
        var results = plan.Changes.Select(change => (Change: change, Violations: admission.Of(change))).ToList();
        var violations = results
            .SelectMany(result => result.Violations, (result, violation) => (result.Change.Key, Violation: violation))
            .ToLookup(entry => entry.Violation.Severity, entry => $"{entry.Key}: {entry.Violation}");
        var unrelated =
            from result in results
            where !result.Violations.IsEmpty
            from violation in result.Violations.Intersect(admission.FindUnrelated(result.Change))
            where violation.Severity == Severity.Warn
            select $"{result.Change.Key}: {violation}";
        var unvalidated = plan.Changes.Where(change =>
            !previews.ContainsKey(change.Key) && UncheckedChanges.NeedsValidation(change)
        );
        var inconclusive =
            from entry in previews
            where entry.Value.Unchecked is not null
            orderby entry.Key
            select $"{entry.Key}: {entry.Value.Unchecked}";
        return new PlanNotices([.. violations[Severity.Deny]], [.. violations[Severity.Warn]], unknown)
        {
            Previews = previews,
            CountedWarnings = [.. unrelated],
            Unchecked =
            [
                .. UncheckedChanges.Of(plan, revision, observed),
                .. UncheckedChanges.DescribeUnvalidated(unvalidated),
                .. inconclusive,
            ],
        };
    }

    /// <returns>Null unless the change can destroy records, and Kafka has counted them.</returns>
    public RecordsAtRisk? RecordsOf(Change change) => Previews.GetValueOrDefault(change.Key)?.Records;

    /// <returns>Null unless the change has a consequence that its effects do not show.</returns>
    public string? RemarkOf(Change change) => Previews.GetValueOrDefault(change.Key)?.Remark;

    /// <returns>Null unless the server will reject the change, or has not shown that it accepts the change.</returns>
    public string? ValidationOf(Change change) =>
        Previews.GetValueOrDefault(change.Key) switch
        {
            { Rejection: not null } => "rejected",
            { Unchecked: not null } => "unchecked",
            null when UncheckedChanges.NeedsValidation(change) => "unchecked",
            _ => null,
        };

    /// <summary>Returns the lines that follow a change in the text form. May be empty.</summary>
    public IEnumerable<string> Describe(Change change)
    {
        if (RecordsOf(change) is { } records)
            yield return records.Describe();
        if (ValidationOf(change) is { } validation)
            yield return $"validation: {validation}";
        if (RemarkOf(change) is { } remark)
            yield return $"note: {remark}";
    }

    /// <summary>Returns the summary of a plan, which does not claim a match with a state that is unknown.</summary>
    public string Summarize(Plan plan)
    {
        if (Base is not null && plan.IsEmpty)
            return MayLoseData ? "no known changes, but data may be lost" : "no changes: the manifests match the base";
        if (Unknown.Count == 0)
            return PlanPrinter.Summary(plan);
        var known = plan.IsEmpty && plan.Outstanding.IsEmpty ? "no known changes" : PlanPrinter.Summary(plan);
        return $"{known}; the live state of {Print.Count(Unknown.Count, "server")} is unknown";
    }
}
