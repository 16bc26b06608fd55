using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Offline;

/// <summary>The commit that <c>plan --base</c> uses in place of a cluster. Immutable.</summary>
/// <param name="Name">The commit and the revision that the user named, for messages.</param>
/// <param name="Unchecked">The reasons why another commit may be the one that is applied.</param>
internal sealed record PlanBase(string Name, Revision Revision, ObservedState State, IReadOnlyList<string> Unchecked)
{
    /// <summary>The manifests before their last change; null if they are unknown, invalid or not needed.</summary>
    public Revision? Previous { get; init; }

    public BaseHistory History { get; init; } = BaseHistory.Unread;

    /// <summary>Adds what the plan assumes, and what only a live plan can know.</summary>
    public PlanNotices AddTo(PlanNotices notices, Plan plan, Revision revision) =>
        notices with
        {
            Base = Name,
            Notes =
            [
                $"this plan assumes that {Name} is applied and healthy; only a live plan knows drift, unfinished "
                    + "changes, other sources, backups and the contents of the servers",
                .. History.DescribeGap(),
                .. notices.Notes,
            ],
            Unchecked = [.. Unchecked, .. notices.Unchecked, .. AssumedFacts.Of(plan, revision, State)],
        };
}
