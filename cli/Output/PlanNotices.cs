using GitOpsKafka.Controllers.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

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

    /// <summary>The risks that could not be rated, because they depend on a server that was not queried.</summary>
    public IReadOnlyList<string> Unchecked { get; init; } = [];

    /// <summary>What Kafka will reject, sorted by resource.</summary>
    public IReadOnlyList<string> Rejections =>
        [
            .. from entry in Previews
            where entry.Value.Rejection is not null
            orderby entry.Key
            select $"{entry.Key}: {entry.Value.Rejection}",
        ];

    /// <summary>What limits the plan as a whole. A note meets no condition of <c>--fail-on</c>.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    public static PlanNotices Of(Plan plan, Revision revision, ObservedState observed, IReadOnlyList<string> unknown)
    {
        var admission = new AdmissionPreview(plan, observed, revision.Commit.Time);
        var violations = plan
            .Changes.SelectMany(
                change => admission.Of(change),
                (change, violation) => (change.Key, Violation: violation)
            )
            .ToLookup(entry => entry.Violation.Severity, entry => $"{entry.Key}: {entry.Violation}");
        return new PlanNotices([.. violations[Severity.Deny]], [.. violations[Severity.Warn]], unknown)
        {
            Unchecked = [.. UncheckedChanges.Of(plan, revision, observed)],
        };
    }

    /// <returns>Null unless the change can destroy records, and Kafka has counted them.</returns>
    public RecordsAtRisk? RecordsOf(Change change) => Previews.GetValueOrDefault(change.Key)?.Records;

    /// <summary>Returns the lines that follow a change in the text form. May be empty.</summary>
    public IEnumerable<string> Describe(Change change) => RecordsOf(change) is { } records ? [records.Describe()] : [];

    /// <summary>Returns the summary of a plan, which does not claim a match with a state that is unknown.</summary>
    public string Summarize(Plan plan)
    {
        if (Unknown.Count == 0)
            return PlanPrinter.Summary(plan);
        var known = plan.IsEmpty && plan.Outstanding.IsEmpty ? "no known changes" : PlanPrinter.Summary(plan);
        return $"{known}; the live state of {Print.Count(Unknown.Count, "server")} is unknown";
    }
}
